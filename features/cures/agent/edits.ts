import type { Preview } from "@/features/cures/protocol";

export interface TextFile {
  /** Without symbolic links. */
  path: string;
  /** Latin-1, which keeps the bytes of any encoding. */
  text: string;
}

export interface Edit {
  file: TextFile;
  at: number;
  before: string;
  after: string;
}

export const appended = (file: TextFile, lines: string): Edit => ({
  file,
  at: file.text.length,
  before: "",
  after: `${/(^|\n)$/.test(file.text) ? "" : "\n"}${lines}\n`,
});

export const editedText = (file: TextFile, edits: readonly Edit[]): string =>
  edits
    .filter((edit) => edit.file === file)
    .sort((a, b) => b.at - a.at)
    .reduce(
      (text, { at, before, after }) => text.slice(0, at) + after + text.slice(at + before.length),
      file.text,
    );

export const changesOf = (edits: readonly Edit[]): Preview["changes"] =>
  edits.map(({ file, at, before, after }) => ({
    file: file.path,
    line: file.text.slice(0, at).split("\n").length,
    before: before.trim(),
    after: after.trim(),
  }));
