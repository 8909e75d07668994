import { copyFile, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { versionsSchema } from "@/features/storage/synced-folders/protocol-safety";
import {
  LIBRARY,
  openSandbox,
  prepareSandboxes,
  type SandboxNode,
} from "@/features/storage/synced-folders/testing/sandbox";
import { until } from "@/lab/stand/until";

const soon = { timeout: 25_000, interval: 200 };
const BOTH_WAYS = { direction: "both-ways" };
const MANY = "mkdir -p many; for n in $(seq 30); do echo $n >many/$n; done";
const COUNT = "find . -type f | wc -l";
const contentsOf = (store: string) => `find ${store} -type f -exec cat {} + | sort`;
const newDisk = (at: string, image = "/disk") =>
  `truncate -s 16M ${image}; mkfs.ext4 -q ${image}; mkdir -p ${at}; mount -o loop ${image} ${at}`;

let directory: string;

async function synchronised(script: string, parameters = {}, onStandby = "true") {
  const sandbox = await openSandbox(directory, parameters);
  await sandbox.alpha.sh(script);
  await sandbox.bravo.sh(onStandby);
  await sandbox.alpha.start();
  await until("the first copy", 60, async () => (await sandbox.alpha.progress())?.syncedAt).catch(
    sandbox.alpha.synchronised,
  );
  return sandbox;
}
/** Waits until the rounds start no Unison. From then on, /runs on alpha has a line for each run. */
async function idle(...setUp: Parameters<typeof synchronised>) {
  const sandbox = await synchronised(...setUp);
  const { alpha } = sandbox;
  const logging =
    '#!/bin/sh\ncase "$*" in *socket:*) echo spare;; *" -path "*) echo partial;; *) echo full;; esac >>/runs\nexec /usr/bin/unison "$@"';
  await alpha.sh('echo "$1" >/logging; chmod +x /logging; mv /logging /usr/sbin/unison', logging);
  await until("a round without Unison", 60, async () => {
    await alpha.sh(": >/runs");
    await alpha.synchronised();
    return (await alpha.sh("cat /runs")) === "";
  });
  return sandbox;
}
/** No round sees a half of the change. */
async function atOnce(active: SandboxNode, script: string, on = active) {
  await active.sh(
    "kill -STOP $(cat /pid); while pgrep --runstates R,S,D --exact unison >/dev/null; do sleep 0.05; done",
  );
  await on.sh(script);
  await active.sh("kill -CONT $(cat /pid)");
}
const reports = (node: SandboxNode, code: string) =>
  expect.poll(node.progress, soon).toMatchObject({ problem: { code: `reason.folder-${code}` } });
async function questionOf(node: SandboxNode) {
  await reports(node, "held");
  return (await node.progress())?.question;
}
async function answer(node: SandboxNode, given: string) {
  await node.task("folder.answer", { question: (await questionOf(node))?.id, answer: given });
  await node.synchronised();
}
const accept = async (node: SandboxNode) =>
  node.task("folder.accept", { digest: (await node.request("inspect")).digest });
const batchesOf = async (node: SandboxNode, query = {}) =>
  versionsSchema.parse(
    await node.task("folder.versions", { kind: "kept", search: "", before: null, ...query }),
  ).batches;

describe("the rounds of a folder", { timeout: 180_000 }, () => {
  beforeAll(async () => {
    directory = await mkdtemp(`${tmpdir()}/folder-rounds-`);
    await prepareSandboxes(directory);
  }, 900_000);
  afterAll(() => rm(directory, { recursive: true }));

  describe("and its file systems (L8)", () => {
    it("a standby's late-mounted disk does not roll the active node back", async () => {
      const { alpha, bravo, current } = await synchronised("echo v1 >page", BOTH_WAYS, newDisk('"$F"'));
      await atOnce(alpha, 'cd /; umount "$F"', bravo);
      await alpha.sh("echo version2 >page; echo new >upload");
      await reports(alpha, "file-system");
      expect([await bravo.sh("ls"), await current()]).toEqual(["", []]);
      await bravo.sh('mount -o loop /disk "$F"');
      await alpha.synchronised();
      for (const node of [alpha, bravo]) expect(await node.sh("cat page upload")).toBe("version2\nnew");
      expect(await current()).toEqual(["bravo"]);
    });

    it("an accepted disk of a standby is overwritten, and its old files reach no other node", async () => {
      const { alpha, bravo } = await synchronised("echo v2 >page", BOTH_WAYS, newDisk('"$F"'));
      await atOnce(
        alpha,
        `cd /; umount "$F"; ${newDisk('"$F"', "/other")}; cd "$F"; echo v1 >page; echo old >gone`,
        bravo,
      );
      await reports(alpha, "file-system");
      await expect(bravo.task("folder.accept", { digest: "00000000" })).rejects.toThrow("has changed since");
      await accept(bravo);
      await alpha.synchronised();
      for (const node of [alpha, bravo]) expect(await node.sh(contentsOf("."))).toBe("v2");
      expect(await bravo.sh(contentsOf("$CONFLICTS"))).toBe("old\nv1");
      expect(await bravo.request("inspect")).toMatchObject({ changes: [], isUnproven: false });
    });

    it("a disk that is unmounted below the folder deletes nothing, and its successor is refilled", async () => {
      const { alpha, bravo } = await synchronised(`${MANY}; ${newDisk("uploads")}; echo photo >uploads/a`);
      await alpha.sh("umount --lazy uploads");
      await reports(alpha, "own-file-system");
      await alpha.sh(newDisk("uploads", "/other"));
      await accept(alpha);
      expect(await questionOf(alpha)).toMatchObject({ deleted: 1, total: 31 });
      await answer(alpha, "undo");
      for (const node of [alpha, bravo]) expect(await node.sh("cat uploads/a")).toBe("photo");
    });

    it("a standby is barred when the services go on writing to another disk (L3)", async () => {
      const { alpha, current } = await synchronised("echo v1 >page");
      await alpha.sh(newDisk('"$F"'));
      await expect
        .poll(() => alpha.sh("date >page").then(current), { timeout: 60_000, interval: 1000 })
        .toEqual([]);
    });

    it("the first copy waits for a disk of fstab, and ignores mounts that are excluded", async () => {
      const { alpha, bravo } = await openSandbox(directory, { excludes: "cache" });
      await alpha.sh("echo v1 >page");
      await bravo.sh("echo '/disk /srv ext4 loop,nofail' >/etc/fstab");
      await alpha.start();
      await reports(alpha, "file-system");
      await bravo.sh(newDisk("/srv"));
      await alpha.sh(newDisk("cache"));
      await alpha.synchronised();
      expect(await bravo.sh("ls")).toBe("page");
    });
  });

  describe("and large changes (L4)", () => {
    it("a file that is written into an emptied folder confirms nothing", async () => {
      const { alpha, bravo } = await synchronised("echo a >a; echo b >b; chown www-data . a");
      await atOnce(alpha, 'rm -r "$F"; mkdir "$F"; echo new >"$F/session"');
      expect(await questionOf(alpha)).toMatchObject({ on: "standby", deleted: 2, total: 2 });
      expect(await bravo.sh("ls")).toBe("a\nb");
      await answer(alpha, "undo");
      for (const node of [alpha, bravo])
        expect(await node.sh("cat *; stat -c %U . a")).toBe("a\nb\nnew\nwww-data\nwww-data");
    });

    it.each([
      ["undo", "30"],
      ["apply", "0"],
    ])("a missing folder does not bar the standby, and %s leaves %s files", async (given, count) => {
      const { alpha, bravo, current } = await synchronised(MANY);
      await alpha.sh('mv "$F" /srv/away');
      await questionOf(alpha);
      expect(await current()).toEqual(["bravo"]);
      await answer(alpha, given);
      for (const node of [alpha, bravo]) expect(await node.sh(`cd "$F"; ${COUNT}`)).toBe(count);
    });

    it("an answer holds only for the loss that was shown, and the files are kept", async () => {
      const { alpha, bravo } = await synchronised(MANY);
      await atOnce(alpha, "rm many/{1..16}");
      const first = await questionOf(alpha);
      await alpha.sh("mv many /srv");
      await expect.poll(() => questionOf(alpha), soon).toMatchObject({ deleted: 30 });
      await expect(alpha.task("folder.answer", { question: first?.id, answer: "apply" })).rejects.toThrow(
        "has changed since",
      );
      await answer(alpha, "apply");
      expect(await bravo.sh(`${COUNT}; cd $KEPT; ${COUNT}`)).toBe("0\n30");
    });

    it("files that were overwritten on a standby bar it, and do not reach the active node", async () => {
      const { alpha, bravo, current } = await synchronised(MANY, BOTH_WAYS);
      await atOnce(alpha, "for f in many/*; do echo garbage >$f; done", bravo);
      expect(await questionOf(alpha)).toMatchObject({ on: "active", replaced: 30 });
      expect([await current(), (await alpha.progress())?.syncedAt]).toEqual([[], null]);
      await alpha.sh("touch new{1..70}");
      await expect.poll(() => questionOf(alpha), soon).toMatchObject({ total: 100 });
      await answer(alpha, "undo");
      for (const node of [alpha, bravo]) expect(await node.sh("cat many/7")).toBe("7");
      expect(await bravo.sh("cat $KEPT/*/many/7")).toBe("garbage");
    });

    it("a directory that became a link counts with all its files, until it is back", async () => {
      const { alpha } = await synchronised(MANY);
      await atOnce(alpha, "mv many /srv; ln -s /srv/many");
      expect(await questionOf(alpha)).toMatchObject({ replaced: 30 });
      await alpha.sh("rm many; mv /srv/many .");
      await alpha.synchronised();
      expect((await alpha.progress())?.question).toBeUndefined();
    });

    it("a name that reads like Unison's plan stops no round", async () => {
      const { alpha, bravo } = await synchronised(MANY);
      await alpha.sh(String.raw`touch many/$'  \ndeleted  ---->            many' many/$'  \nx'`);
      await alpha.synchronised();
      expect(await bravo.sh("find . -type f -printf x | wc -c")).toBe("31");
    });

    it("a standby is barred while a question stays open (L3)", async () => {
      const { alpha, current } = await synchronised(`${MANY}; echo v1 >page`);
      await alpha.sh("mv many /srv");
      await expect.poll(current, { ...soon, timeout: 60_000 }).toEqual([]);
    });

    it("one way, an emptied standby is refilled, also in the first round after a start", async () => {
      const { alpha, bravo } = await synchronised(`${MANY}; chown www-data .`);
      await alpha.stop();
      await bravo.sh('rm -r "$F"');
      await alpha.start();
      await alpha.synchronised();
      for (const node of [alpha, bravo]) expect(await node.sh(`${COUNT}; stat -c %U .`)).toBe("30\nwww-data");
    });

    it("after a failover, unsent files are fetched, and a file that the crash truncated is kept", async () => {
      const { alpha, bravo } = await synchronised(`${MANY}; head -c 2M /dev/urandom >huge`, {
        keep_mib: "1",
      });
      await alpha.stop();
      await alpha.sh("echo unsent >new; : >huge; : >many/1; rm many/2");
      await bravo.start();
      await bravo.synchronised();
      expect(await bravo.sh("cat new many/2 $KEPT/*/many/1")).toBe("unsent\n2\n1");
      expect(await bravo.sh("wc -c <$CONFLICTS/*/huge")).toBe("2097152");
    });
  });

  describe("and notifications", () => {
    const STATE = String.raw`find . -printf '%p %y %u %m %l\n' | sort; ${contentsOf(".")}`;
    async function expectEqual({ alpha, bravo }: Record<"alpha" | "bravo", SandboxNode>) {
      await alpha.synchronised();
      expect(await bravo.sh(STATE)).toBe(await alpha.sh(STATE));
    }

    it("compare only the changed paths, whatever their names, and keep the old versions", async () => {
      const nodes = await idle(`${MANY}; mkdir -p d/e odd`);
      for (const script of [
        "echo new >many/1; chown www-data many/2",
        "mv d renamed",
        String.raw`for f in renamed/e/f -rf ' a=b\ ' 照片 .unison.x odd/$'caf\xe9' odd/$'a\nb' 'odd/*'; do echo 1 >"./$f"; done`,
        "rm -r many/3 renamed; ln -s many renamed",
      ]) {
        await atOnce(nodes.alpha, script);
        await expectEqual(nodes);
      }
      expect(await nodes.alpha.sh("sort -u /runs")).toBe("partial\nspare");
      expect(await nodes.bravo.sh("cat $KEPT/*/many/{1,3}")).toBe("1\n3");
      await nodes.alpha.sh("chmod 750 .");
      await expectEqual(nodes);
    });

    it("the lag covers writes through a memory map and through a hard link (L2)", async () => {
      const { alpha, bravo } = await idle("touch {1..3000}; echo old | tee mapped >linked");
      await alpha.sh(
        'ln linked /srv/outside; echo new >/srv/outside; read -r < <(python3 -uc "$1" 2>/dev/null)',
        "import mmap, os, signal\nmap = mmap.mmap(os.open('mapped', os.O_RDWR), 0)\nmap[:3] = b'new'\nprint()\nsignal.pause()",
      );
      await alpha.synchronised();
      expect(await bravo.sh("cat mapped linked")).toBe("new\nnew");
    });

    it("an overflow of the kernel's queue leads to a full round", async () => {
      const nodes = await idle(MANY);
      await atOnce(
        nodes.alpha,
        "for n in $(seq $(cat /proc/sys/fs/inotify/max_queued_events)); do : >>many/1; : >>many/2; done; mkdir d; echo last >d/f",
      );
      await expectEqual(nodes);
      expect(await nodes.alpha.sh("cat /runs")).toContain("full");
    });

    it("a folder with too many directories gives its watches back, and is scanned", async () => {
      const nodes = await idle("echo 20 >/limit; mount --bind /limit /proc/sys/fs/inotify/max_user_watches");
      const watches = () =>
        nodes.alpha.sh("cat /proc/$(pgrep -f '^python3 .* session$')/fdinfo/* | grep ^inotify | wc -l");
      expect(await watches()).toBe("1");
      for (const script of ["mkdir {1..9}", "echo new >9/f"]) {
        await nodes.alpha.sh(script);
        await expectEqual(nodes);
      }
      expect(await watches()).toBe("0");
    });

    it("a queue that drains in small steps raises no question", async () => {
      const { alpha, bravo } = await idle(MANY);
      for (const files of ["{1..8}", "{9..16}"]) {
        await alpha.sh(`rm many/${files}`);
        await alpha.synchronised();
      }
      expect(await bravo.sh(`${COUNT}; cd $KEPT; ${COUNT}`)).toBe("14\n16");
    });

    it("an update of the standby's agent ends its session and its spare server", async () => {
      const nodes = await idle(MANY);
      const servers = await nodes.bravo.sh('pgrep -d, -f "folder_server.py $(cat /etc/folder)$"');
      await nodes.bravo.sh(`touch ${LIBRARY}/folder_session.py`);
      await expect
        .poll(() => nodes.bravo.sh(`ps -o args= -p ${servers} || true`), soon)
        .not.toContain("folder_server");
      await nodes.alpha.sh("echo new >many/1");
      await expectEqual(nodes);
    });

    it.each(["rm -f", "truncate -s 0"])(
      "%s that goes on during a round is judged as a whole (L4)",
      async (damage) => {
        const { alpha, bravo } = await idle(MANY);
        await alpha.sh(`sed -i "1a ${damage} '$F'/many/*" /usr/sbin/unison; ${damage} many/1`);
        await questionOf(alpha);
        expect(await bravo.sh("cat many/* | wc -l")).toBe("30");
      },
    );

    it("a change on an idle standby is reverted, also after its watcher has died", async () => {
      const { alpha, bravo } = await idle(MANY);
      await bravo.sh("echo stray >many/1");
      await alpha.synchronised();
      expect(await bravo.sh("cat many/1 $CONFLICTS/*/many/1")).toBe("1\nstray");
      await atOnce(alpha, `kill $(pgrep -f "folder_server.py $(cat /etc/folder)$"); rm -r many`, bravo);
      await alpha.synchronised();
      expect(await bravo.sh(COUNT)).toBe("30");
    });

    it("both ways, an idle standby's change is fetched, and its disk can be unmounted, which bars it (L8)", async () => {
      const { alpha, bravo, current } = await idle(MANY, BOTH_WAYS, newDisk('"$F"'));
      await bravo.sh("echo theirs >many/1");
      await alpha.synchronised();
      await atOnce(alpha, 'cd /; umount "$F"', bravo);
      await reports(alpha, "file-system");
      expect([await alpha.sh(`cat many/1; ${COUNT}`), await current()]).toEqual(["theirs\n30", []]);
    });

    it("a round ends when the waiting server refuses it", async () => {
      const { alpha, bravo } = await idle(MANY);
      await bravo.sh("rm /usr/bin/unison");
      await alpha.sh("echo new >many/1");
      await reports(alpha, "failed");
      expect((await alpha.progress())?.problem?.fallback).toContain("unison is not installed");
    });

    it("an evicted node changes nothing over a connection that is still open (L5)", async () => {
      const { alpha, bravo } = await idle(MANY);
      await bravo.sh("sed -i s/192.0.2.1/192.0.2.3/ /var/lib/understudy/folders/*/peers.json");
      await alpha.sh("echo new >many/1");
      await expect
        .poll(async () => (await alpha.progress())?.problem?.fallback, soon)
        .toContain("192.0.2.1 is not an address of this folder's nodes");
      expect(await bravo.sh("cat many/1")).toBe("1");
    });

    it("a standby whose CIB has lost the folder answers no longer", async () => {
      const { alpha, bravo } = await idle(MANY);
      await bravo.sh("umount /var/lib/pacemaker/cib; echo '<cib/>' >/var/lib/pacemaker/cib/cib.xml");
      await reports(alpha, "failed");
    });
  });

  describe("and old versions (L4)", () => {
    it("restores files of any name with owners, rights and links, and keeps what that replaces", async () => {
      const names = String.raw`$'caf\xe9' $'  \nlines' 'a  [] ' ' 100% 照片' -rf`;
      const state = String.raw`find . -printf '%p %u %m %l\n' | sort; ${contentsOf(".")}`;
      const { alpha, bravo } = await synchronised(
        `echo v1 >page; for f in ${names}; do echo odd >"./$f"; done; mkdir -m 750 d; echo f >d/f; chown -R www-data d; ln -s /etc link`,
        { ask_percent: "100" },
      );
      const before = await alpha.sh(state);
      await atOnce(alpha, "rm -r ./*; echo version2 >page");
      await alpha.synchronised();
      const [batch] = await batchesOf(bravo);
      expect(batch?.count).toBe(8);
      expect(await batchesOf(bravo, { search: "照片" })).toMatchObject([{ files: [{ path: " 100% 照片" }] }]);
      await alpha.task("folder.restore", { from: "bravo", keys: batch?.files.map(({ key }) => key) });
      await alpha.synchronised();
      for (const node of [alpha, bravo]) expect(await node.sh(state)).toBe(before);
      await alpha.task("folder.restore", { from: null, keys: [(await batchesOf(alpha))[0]?.key] });
      expect(await alpha.sh("cat page")).toBe("version2");
      await bravo.task("folder.discard", { keys: [batch?.key], withOlder: false });
      expect(await batchesOf(bravo, { search: "照片" })).toEqual([]);
    });

    it("removes no file for lack of space while a restore reads them", async () => {
      const { alpha, bravo } = await synchronised(`${MANY}; head -c 2M /dev/urandom >huge`);
      await alpha.sh("rm huge");
      await alpha.synchronised();
      const request = JSON.stringify({
        keys: [(await batchesOf(bravo))[0]?.key],
        limits: { days: 7, mib: 1 },
      });
      const ask = `<<<"$1" python3 -IBS ${LIBRARY}/folder_server.py $(cat /etc/folder)`;
      expect(
        await bravo.sh(`${ask} send | { read -n 1; ${ask} tidy; ls $KEPT/*; cat >/dev/null; }`, request),
      ).toBe("huge");
      expect(await bravo.sh(`${ask} tidy; ls $KEPT`, request)).toBe("");
    });

    it("an approved deletion waits until there is room for the versions that its question promised", async () => {
      const { alpha, bravo } = await synchronised(
        `${MANY}; head -c 2M /dev/urandom >many/video`,
        {},
        "mkdir -p $KEPT; mount -t tmpfs -o size=8M tmpfs $(dirname $KEPT)",
      );
      await bravo.sh("head -c 6M /dev/zero >$(dirname $KEPT)/other");
      await alpha.sh("mv many /srv");
      await alpha.task("folder.answer", { question: (await questionOf(alpha))?.id, answer: "apply" });
      await expect
        .poll(async () => (await alpha.progress())?.problem?.fallback, soon)
        .toMatch(/bravo has no room .* 3 MiB .*many\/video/);
      expect(await bravo.sh(COUNT)).toBe("31");
      await bravo.sh("rm $(dirname $KEPT)/other");
      await alpha.synchronised();
      expect(await bravo.sh(`${COUNT}; cd $KEPT; ${COUNT}`)).toBe("0\n31");
    });

    it("restores and removes a conflict copy", async () => {
      const { alpha, bravo } = await synchronised(
        "mkdir d; echo ours >d/a.txt",
        {},
        "mkdir d; echo theirs >d/a.txt",
      );
      await alpha.task("folder.restore", {
        from: "bravo",
        keys: [(await batchesOf(bravo, { kind: "conflicts" }))[0]?.key],
      });
      expect(await alpha.sh("cat d/*")).toBe("theirs");
      await bravo.sh("mkdir $CONFLICTS/{2001,2999}0101T000000Z");
      await bravo.task("folder.discard", {
        keys: [(await batchesOf(bravo, { kind: "conflicts" }))[0]?.key],
        withOlder: true,
      });
      expect(await bravo.sh("ls $CONFLICTS")).toBe("29990101T000000Z");
    });

    it("follows no link and no path out of the folder or the kept files", async () => {
      const outside = "mkdir /srv/other; echo private >/srv/other/f";
      const { alpha, bravo } = await synchronised(
        `${outside}; ${MANY}; mkdir d; echo a >d/f; echo b >page; ln -s /srv/other link`,
        {},
        outside,
      );
      await atOnce(alpha, "rm -r d link page; ln -s /srv/other d; ln -s /srv/other/f page");
      await alpha.synchronised();
      const batch = (await batchesOf(bravo))[0]?.key;
      const restore = (path: string) =>
        alpha.task("folder.restore", { from: "bravo", keys: [`${batch}/${path}`] });
      const discard = (path: string) =>
        bravo.task("folder.discard", { keys: [`${batch}/${path}`], withOlder: false });
      await expect(restore("d/f")).rejects.toThrow("is in the way");
      await expect(restore("link/f")).rejects.toThrow("no longer kept");
      await expect(discard("link/f")).rejects.toThrow("Not a directory");
      for (const act of [restore, discard])
        await expect(act("%2E%2E%2F%2E%2E/usage.json")).rejects.toThrow("leaves the folder");
      await restore("page");
      await discard("link");
      for (const node of [alpha, bravo]) expect(await node.sh(contentsOf("/srv/other"))).toBe("private");
      expect(await alpha.sh("cat page")).toBe("b");
    });

    it("keeps them within the space and the time, and a busy file displaces no other", async () => {
      const { alpha, bravo } = await synchronised(`${MANY}; head -c 950K /dev/urandom >huge`, {
        keep_mib: "1",
      });
      await alpha.sh("rm many/1");
      for (let version = 0; version < 6; version += 1) {
        await alpha.sh("head -c 240K /dev/urandom >/srv/busy; mv /srv/busy .");
        await alpha.synchronised();
      }
      await alpha.sh("rm huge");
      await alpha.synchronised();
      expect(Number.parseInt(await bravo.sh("du -sk $KEPT"), 10)).toBeLessThanOrEqual(1024);
      expect(await bravo.sh("cat $KEPT/*/many/1 $KEPT/../usage.json")).toMatch(/^1\n.*"overflowedAt": \d/);
      await bravo.sh("mv $(dirname $KEPT/*/many) $KEPT/$(date -u -d '3 days ago' +%Y%m%dT%H%M%SZ)");
      const keptAfter = async (days: number) => {
        await bravo.request("tidy", { limits: { days, mib: 1 } });
        return bravo.sh("find $KEPT -type f -printf '%f\\n' | sort -u");
      };
      expect([await keptAfter(4), await keptAfter(2)]).toEqual(["1\nbusy", "busy"]);
    });
  });

  it("shows the progress of a slow first copy, holds no other disk, and continues after a crash (L6)", async () => {
    const { alpha, bravo, current } = await openSandbox(directory);
    await alpha.sh("head -c 12M /dev/urandom >video");
    await bravo.sh(`mount --make-shared /; ${newDisk("/mnt/cluster-disk")}`);
    await writeFile(
      `${alpha.root}/etc/link`,
      "import os, time\nos.close(2)\nwhile data := os.read(0, 16384):\n  os.write(1, data)\n  time.sleep(0.02)",
    );
    await alpha.start();
    await expect.poll(async () => (await alpha.progress())?.transfer?.percent ?? 0, soon).toBeGreaterThan(10);
    expect((await alpha.progress())?.transfer?.secondsLeft).toBeGreaterThan(0);
    expect(await current()).toEqual([]);
    expect(await bravo.sh("umount /mnt/cluster-disk; losetup --associated /disk")).toBe("");
    await alpha.stop();
    await alpha.sh("rm /etc/link");
    await alpha.start();
    await alpha.synchronised();
    expect(await bravo.sh("ls -A; sha256sum video")).toBe(await alpha.sh("ls -A; sha256sum video"));
  });

  describe("and the standby's lease", () => {
    const late = { timeout: 90_000, interval: 1000 };

    it("ends while a file is written without a break, and begins again afterwards", async () => {
      const { alpha, current } = await synchronised("echo v1 >page");
      await alpha.sh(`head -c 50M /dev/urandom >busy
        setsid sh -c 'while :; do echo more >>busy; sleep 0.01; done' >/dev/null 2>&1 </dev/null & echo $! >/writer`);
      await expect.poll(current, late).toEqual([]);
      await alpha.sh("kill $(cat /writer)");
      await expect.poll(current, late).toEqual(["bravo"]);
    });

    it("is ended by the monitor when the rounds have crashed, and renewed by the next complete round", async () => {
      const { alpha, current } = await synchronised("echo v1 >page");
      await alpha.stop();
      await alpha.monitor();
      expect(await current()).toEqual(["bravo"]);
      await expect.poll(() => alpha.monitor().then(current), late).toEqual([]);
      await alpha.start();
      await expect.poll(current, late).toEqual(["bravo"]);
    });
  });

  it("leaves out the whole directory of a database that appears later, and bars the standby", async () => {
    const { alpha, bravo, current } = await synchronised("mkdir -p db/{base,global}; echo 15 >db/PG_VERSION");
    await alpha.synchronised();
    await alpha.sh("echo rows >db/base/1; echo v1 >page");
    await alpha.synchronised();
    expect(await bravo.sh("cat page; find . -name 1")).toBe("v1");
    await expect.poll(current, { ...soon, timeout: 60_000 }).toEqual([]);
  });

  it("names a pipe as the reason of an incomplete round, and survives the loss of its records", async () => {
    const { alpha, bravo } = await synchronised(MANY);
    await alpha.sh("mkfifo pipe; echo v1 >page");
    await expect.poll(async () => (await alpha.progress())?.problem?.fallback, soon).toMatch(/skipped: pipe/);
    await alpha.sh("rm pipe");
    await alpha.synchronised();
    await atOnce(alpha, "rm /var/lib/understudy/folders/*/ar*", bravo);
    await alpha.synchronised();
    expect(await bravo.sh(COUNT)).toBe("31");
  });

  it("works with the standby of a released version, and still asks before it empties it", async () => {
    const { alpha, bravo } = await openSandbox(directory);
    await copyFile(
      "features/storage/synced-folders/testing/released-folder-server.txt",
      `${bravo.root}${LIBRARY}/folder_server.py`,
    );
    await alpha.sh(MANY);
    await alpha.start();
    await alpha.synchronised();
    await alpha.sh("rm many/1");
    await alpha.synchronised();
    expect(await bravo.sh(contentsOf("/var/lib/understudy/folders/*-replaced"))).toBe("1");
    await alpha.sh("mv many /srv");
    await answer(alpha, "undo");
    for (const node of [alpha, bravo]) expect(await node.sh(COUNT)).toBe("29");
  });
});
