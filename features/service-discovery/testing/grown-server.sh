#!/bin/sh
# Services as they grow on a server over the years. All are idle. Each secret contains "-secret-".
set -eu

# Arguments: the name, then the lines of [Service].
unit() {
  name=$1
  shift
  printf '%s\n' '[Service]' "$@" >"/etc/systemd/system/$name.service"
}
database() { sqlite3 "$1" 'CREATE TABLE t (n)'; }
for user in wiki blog careless; do useradd --system "$user"; done

mkdir -p /srv/wiki/releases/7 /srv/wiki/logs "/mnt/big/wiki files" /var/lib/pages /etc/wiki /etc/systemd/system/wiki.service.d
printf '#!/usr/bin/python3\nimport time\nimport six\ntime.sleep(9999)\n' >/srv/wiki/releases/7/app.py
ln -s releases/7 /srv/wiki/current
ln -s "/mnt/big/wiki files" /srv/wiki/releases/7/attachments
ln -s loop /srv/wiki/loop
mkfifo /srv/wiki/pipe.conf
chown wiki /srv/wiki/logs "/mnt/big/wiki files" /var/lib/pages
usermod --append --groups www-data wiki
touch /etc/ssl/private/wiki.key
printf '%s\n' 'url = postgres://wiki:a-secret-1@localhost/wiki' 'key = /etc/ssl/private/wiki.key' \
  'others = /etc/hosts /var/lib /home /tmp /etc/machine-id' '# old = /opt/tickets/data' >/etc/wiki/wiki.ini
unit wiki User=wiki WorkingDirectory=/srv/wiki/current 'ExecStart=/usr/bin/python3 app.py --token=a-secret-2'
printf '[Service]\nEnvironment=CACHE=127.0.0.1:6379 KEY=a-secret-3\n' >/etc/systemd/system/wiki.service.d/cache.conf
echo '[Unit]' >/etc/systemd/system/wiki.service.d/understudy-guard.conf
echo '0 0 1 1 * www-data php /var/www/shop/report.php' | tee /etc/cron.d/understudy-shop >>/etc/cron.d/php
printf '#!/bin/sh\ntar cf /var/backups/wiki.tar /srv/wiki\n' >/etc/cron.daily/wiki
printf '#!/bin/sh\nmysqldump -pa-secret-4 shop | gzip >/var/backups/shop.gz\n' >/usr/local/bin/dump
chmod +x /usr/local/bin/dump /etc/cron.daily/wiki
echo '30 2 * * * /usr/local/bin/dump' | crontab -

mkdir -p /home/blog/app /opt/legacy/store /opt/legacy/uploads /opt/huge/parts /var/www/old/uploads /srv/intranet/files
for folder in /home/blog/app /opt/legacy /opt/huge; do cp /bin/sleep "$folder/run"; done
chown -R blog /home/blog
unit blog User=blog 'ExecStart=/home/blog/app/run 9999'
database /opt/legacy/store/main
unit legacy 'ExecStart=/opt/legacy/run 9999'
(cd /opt/huge/parts && seq 30000 | xargs touch)
unit huge User=nobody 'ExecStart=/bin/sh -c "seq 1500 | xargs -P0 -n1 /opt/huge/run 9999"' TasksMax=infinity
unit dynamic DynamicUser=yes StateDirectory=counter 'ExecStart=/bin/sleep 9999'
database /var/lib/careless.db
chown careless /var/lib/careless.db
unit careless User=careless Environment=DB=sqlite:////var/lib/careless.db 'ExecStart=/bin/sleep 9999'
unit waiting User=nobody 'ExecStart=/bin/sleep 9999'
printf '[Socket]\nListenStream=127.0.0.1:7070\n' >/etc/systemd/system/waiting.socket

chown www-data /var/www/old/uploads /srv/intranet/files
echo 'server { root /var/www/old; }' >/etc/nginx/sites-available/old
echo 'Listen 8090' >/etc/apache2/ports.conf
printf 'DocumentRoot "/srv/intranet"\n' >/etc/apache2/sites-available/000-default.conf

systemctl stop mariadb
mv /var/lib/mysql /mnt/big/mysql
ln -s /mnt/big/mysql /var/lib/mysql
install -d -o mysql /var/log/mysql
printf '[mysqld]\nlog_bin = /var/log/mysql/bin\n' >/etc/mysql/conf.d/log.cnf

systemctl daemon-reload
systemctl restart wiki blog legacy huge dynamic careless waiting.socket apache2
systemctl start mariadb postgresql redis-server tomcat10 smbd postfix dovecot
systemd-run --unit=once --uid=nobody /usr/bin/env KEY=a-secret-5 sleep 9999
install -d -o postgres -m 700 /srv/tables
su postgres -c "psql -c \"CREATE TABLESPACE more LOCATION '/srv/tables'\""
busybox httpd -p 7071 -h /srv/intranet

mkdir -p /srv/stack/db
touch /srv/stack/compose.yml
for name in db web; do
  docker run --detach --name="stack-$name" --network=host --env=KEY=a-secret-6 --volume=/srv/stack/db:/db \
    --label=com.docker.compose.project=stack --label=com.docker.compose.project.working_dir=/srv/stack \
    --label=com.docker.compose.project.config_files=compose.yml \
    localhost/notes:1 /bin/busybox sh -c 'echo 1 >/www/count; exec /bin/busybox sleep 9999'
done
