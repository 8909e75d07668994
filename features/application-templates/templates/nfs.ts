import {
  AGENT_PACKAGE,
  HELPER_FOLDER,
  type TemplateFor,
} from "@/features/application-templates/templates/template";

const initScript = `${HELPER_FOLDER}/nfs-server`;

const packages = { debian: "nfs-kernel-server", el: "nfs-utils", suse: "nfs-kernel-server" };

export const nfs: TemplateFor = ({ family }) => ({
  name: { en: "NFS share", zh: "NFS 共享" },
  about: {
    en: "A folder for Linux and Unix clients.",
    zh: "供 Linux 和 Unix 客户端使用的共享文件夹。",
  },
  words: "file share shared folder file server export 文件共享 文件服务器",
  parts: [
    {
      suffix: "Share",
      type: "ocf:heartbeat:exportfs",
      parameters: { directory: "/srv/nfs", options: "rw", fsid: "1" },
    },
  ],
  // The server moves too: it keeps the disk busy as long as it runs, and its list of clients lets them keep their locks.
  partsBefore: (mountPoint) => [
    {
      suffix: "Server",
      type: "ocf:heartbeat:nfsserver",
      parameters: {
        nfs_init_script: initScript,
        // Clients reclaim their locks only from a server with the same scope. By default it is the host name.
        nfs_server_scope: "understudy",
        ...(mountPoint && { nfs_shared_infodir: `${mountPoint}/.nfs-state` }),
      },
    },
  ],
  started: { "nfs-server": packages[family] },
  programs: { [initScript]: AGENT_PACKAGE },
  paths: ["directory"],
  data: { parameter: "directory", mountPoint: "/srv/nfs" },
  // The empty call of NFS 4: a record of 40 bytes, then our number and "reply".
  checks: [
    {
      port: 2049,
      send: String.raw`\x80\x00\x00\x28UndS\x00\x00\x00\x00\x00\x00\x00\x02\x00\x01\x86\xa3\x00\x00\x00\x04\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00`,
      expect: String.raw`^.{4}UndS\x00\x00\x00\x01`,
    },
  ],
  // Clients that find the address before the share would get stale file handles.
  addressLast: true,
});
