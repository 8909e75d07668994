#!/bin/sh
# More containers beside `notes`, from its image: a Compose project in Docker, and some in Podman.
# The caller sets PODMAN_RUN. Nothing here needs a packet filter, which the machine's kernel may lack.
set -eu

docker import /root/notes.tar localhost/board:1
mkdir -p /srv/board/entries /srv/side/files
cd /srv/board
install --owner=4001 --group=4001 --mode=600 /dev/null secret
cat >docker-compose.yml <<'END'
version: "3"
services:
  web:
    image: localhost/board:1
    container_name: board
    command: /bin/busybox sh -c "/bin/busybox wget -qO- http://172.29.0.9/cgi-bin/notes && exec /bin/busybox httpd -f -p 80 -h /www"
    restart: unless-stopped
    stop_signal: KILL
    depends_on: [store]
    # Compose 2 writes this label.
    labels: { com.docker.compose.depends_on: "store:service_healthy:false" }
    environment: { KEY: planted-secret-1 }
    ports: ["8083:80"]
    networks: [front, back]
    volumes: ["./entries:/data", "./secret:/secret:ro"]
  store:
    image: localhost/board:1
    container_name: board-store
    command: /bin/busybox httpd -f -p 80 -h /www
    restart: always
    stop_grace_period: 5m
    healthcheck: { test: [CMD, /bin/true], interval: 5s }
    stop_signal: KILL
    networks: { back: { ipv4_address: 172.29.0.9 } }
    volumes: ["/data", "index:/index"]
networks: { front: {}, back: { ipam: { config: [{ subnet: 172.29.0.0/24 }] } } }
volumes: { index: {} }
END
docker-compose up --detach

cat >/etc/systemd/system/memo.service <<END
[Service]
ExecStart=/usr/bin/$PODMAN_RUN --rm --replace --name memo --network host --volume memo:/data localhost/notes:1 /bin/busybox httpd -f -p 8084 -h /www
ExecStop=/usr/bin/podman stop -t 0 memo
SuccessExitStatus=137
[Install]
WantedBy=multi-user.target
END
systemctl enable --now memo podman-restart

cd /srv/side
idle() { $PODMAN_RUN "$@" --stop-signal KILL localhost/notes:1 /bin/busybox sleep 1d; }
idle -dit --name side --stop-timeout 200 --restart always --network none -e KEY=planted-secret-2 -e "PEM=planted-secret-3
end" -v ./files:/srv/side/files -w /srv/side/files -v /anonymous
podman exec side /bin/busybox touch /anonymous/kept
idle -d --name notes2 --restart always --network none
