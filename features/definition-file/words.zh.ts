/** Chinese texts of the export and import of a definition. */
const definitionFile = {
  verbs: { "export-definition": "导出定义…", "import-definition": "导入定义…" },
  export: {
    title: "导出 {name} 的定义",
    action: "保存文件",
    contains: "文件包含群集的节点、网络、隔离设备、组、资源和选项，可导入本群集或其他群集。",
    secrets: "文件不含群集密钥，也不含隔离设备和资源的密码。导入时会要求输入群集缺少的资源密码。",
    drift: "群集已被其他工具更改。采纳这些更改之前，文件中不会包含它们。",
  },
  import: {
    title: "将定义导入 {name}",
    action: "导入",
    about:
      "用导出文件中的组、资源和选项替换本群集的相应配置。名称、节点、网络、仲裁和隔离保持不变。导入后可在“修订版本”中回退。",
    choose: "选择文件…",
    source: "{name} 的修订版本 {revision}，导出于 {exportedAt}",
    missing: "文件不含密码。请输入本群集缺少的密码。",
    secret: "{resource} 的 {parameter}",
    tooLarge: "文件过大。上限为 1 MB（不计缩进）。",
    unreadable: "无法按文本读取该文件。请另存为 UTF-8 后重新选择。",
  },
};

const definitionFilePhrases = {
  "revised.imported": "从文件导入了 {name} 的修订版本 {revision}",
  "field.import.refused": "无法导入",
  "import.not-json": "该文件不是有效的 JSON，或内容不完整。请选择通过“导出定义”生成的文件。",
  "import.not-a-definition": "该文件不是群集定义。请选择通过“导出定义”生成的文件。",
  "import.newer": "该文件由较新的控制台生成。请将本控制台升级到 {version} 或更高版本。",
  "import.invalid": "文件中 {place} 处的值缺失、无法识别或有误。请更正，或重新导出。",
  "import.too-many-resources": "文件包含 {count} 个组和资源，上限为 {most} 个。请将它们分到多个群集。",
  "import.too-many-devices":
    "文件包含 {count} 个隔离设备，上限为 {most} 个。隔离设备不会被导入，请将其删除。",
  "import.too-many-rules":
    "文件包含 {count} 条约束，上限为 {most} 条。资源集和标签按其关联的每一对资源计数。",
  "import.name-of-device": "文件中的资源与本群集的隔离设备同名（{name}）。请重命名其中一个。",
  "import.changes-fencing": "此次导入会改变隔离设置。请在文件和本群集中，将隔离设备移出含有其他资源的组。",
  "import.dangerous":
    "此次导入会关闭启动时隔离、导出或链接其他磁盘，或放宽文件夹的保护设置，这些更改需要填写原因并输入密码。请先在控制台中完成该更改，或将其从文件中删除。",
  "import.secret-empty":
    "文件中 {resource} 的参数 {parameter} 没有值。未做任何更改。请补上该值，或删除此参数。",
  "import.secret-missing":
    "{resource} 需要机密参数 {parameter}，而文件不含机密参数。未做任何更改。请输入其值。",
  "import.groups-deleted": "以下组不在文件中，将被停止并删除：{groups}",
  "import.other-cluster":
    "该文件来自其他服务器上的群集 {cluster}。如果该群集仍在运行，请确保两个群集不使用相同的地址或磁盘。",
  "import.groups-offline": "新增的组保持脱机，需手动联机：{groups}",
  "import.unknown-nodes": "本群集没有文件中的以下节点：{nodes}。导入后请检查首选所有者和可能所有者。",
  "import.fencing-stays": "文件中的隔离设置与本群集不同，不会导入。",
  "import.settings-stay": "文件中的网络、见证、检测时间或时间同步设置与本群集不同，不会导入。",
} as const;

const definitionFileOperationTypes = { "definition/import": "导入定义" };

export const definitionFileWords = {
  screens: { definitionFile },
  phrases: definitionFilePhrases,
  operations: definitionFileOperationTypes,
};
