import { retry } from "@/common/poll";
import type { LabHost } from "@/lab/host";
import { installOffered } from "@/lab/install-offered";
import { ledgerAt, SLOW } from "@/lab/plain-server/ledger";

export const GALLERY_DATA = "/opt/gallery/data";
export const galleryLedger = ledgerAt(8083, "/");

const program = `#!/usr/bin/python3
import os
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer

class Gallery(BaseHTTPRequestHandler):
    def answer(self, text):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer("".join(open(f"data/{name}").read() for name in os.listdir("data") if name.isdigit()))

    def do_POST(self):
        n = int(self.path.split("=")[1])
        with open(f"data/{n}", "w") as file:
            print(n, file=file, flush=True)
            os.fsync(file)
        self.answer("stored\\n")

    def log_message(self, *_):
        pass

ThreadingTCPServer.allow_reuse_address = True
ThreadingTCPServer(("", 8083), Gallery).serve_forever()
`;

const unit = `[Service]
User=gallery
WorkingDirectory=/opt/gallery
ExecStart=/opt/gallery/bin/gallery

[Install]
WantedBy=multi-user.target
`;

/** A program in /opt without a database: each entry is a file. */
export async function setUpGallery(host: LabHost): Promise<void> {
  await installOffered(host, ["python3"]);
  await host.run(["groupadd", "--gid=872", "gallery"]);
  await host.run(["useradd", "--system", "--uid=872", "--gid=872", "--home-dir=/opt/gallery", "gallery"]);
  await host.writeFile("/opt/gallery/bin/gallery", program, 0o755);
  await host.run(["install", "--directory", "--owner=gallery", "--group=gallery", GALLERY_DATA]);
  await host.writeFile("/etc/systemd/system/gallery.service", unit);
  await host.run(["systemctl", "enable", "--now", "gallery.service"], SLOW);
  await retry(() => galleryLedger.list(host.addresses.public), { withinMs: SLOW.timeoutMs, everyMs: 200 });
}
