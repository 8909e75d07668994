import type { TemplateFor } from "@/features/application-templates/templates/template";

const units = { debian: "smbd", el: "smb", suse: "smb" };

export const samba: TemplateFor = ({ family }) => ({
  name: { en: "Samba", zh: "Samba" },
  about: {
    en: "Shared folders for Windows clients.",
    zh: "供 Windows 客户端使用的共享文件夹。",
  },
  words: "file share shared folder file server smb cifs windows 文件共享 文件服务器",
  parts: [{ suffix: "Server", type: `systemd:${units[family]}` }],
  started: { [units[family]]: "samba" },
  sameFiles: ["/etc/samba/smb.conf"],
  data: { mountPoint: "/srv/samba" },
  // A client's first message offers "SMB 2.002"; the server answers in SMB 2.
  checks: [
    {
      port: 445,
      send: String.raw`\x00\x00\x00\x2e\xffSMBr\x00\x00\x00\x00\x18\x01\x48\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\xff\xff\x01\x00\x00\x00\x00\x00\x00\x0b\x00\x02SMB 2.002\x00`,
      expect: String.raw`^\x00.{3}\xfeSMB`,
    },
  ],
});
