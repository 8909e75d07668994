import { compile } from "@/compiler/compile";
import { clusterOptionsOf } from "@/compiler/editing/cluster-objects";
import { readXml } from "@/compiler/xml-document/read-xml";
import { childElements, type XmlElement } from "@/compiler/xml-document/tree";
import { asOneChange, type Command, command, joined } from "@/features/equivalent-commands/compiler/command";
import {
  changedValues,
  isPlainSet,
  onlyIn,
  type Values,
} from "@/features/equivalent-commands/compiler/elements";
import { resourceCommands } from "@/features/equivalent-commands/compiler/resource-commands";
import { addElement, removeElement } from "@/features/equivalent-commands/compiler/rule-commands";
import type { Definition } from "@/protocol/definition";
import { nodeUtilization } from "@/protocol/node-utilization";
import { sh } from "@/protocol/shell-line";

/** The commands that turn one definition's CIB into another's. Secrets are masked. */
export function changeCommands(before: Definition, after: Definition): Command {
  const sectionsOf = (definition: Definition) =>
    childElements(readXml(compile(definition, "masked").configuration));
  const previous = sectionsOf(before);
  const [stop, remove, change, add]: [Command[], Command[], Command[], Command[]] = [[], [], [], []];
  const rebuilt: string[] = [];
  for (const next of sectionsOf(after)) {
    const old = previous.find(({ name }) => name === next.name);
    if (!old) continue;
    if (next.name === "resources") {
      const commands = resourceCommands(old, next);
      stop.push(...commands.stop);
      change.push(...commands.change);
      rebuilt.push(...commands.rebuilt);
    } else if (next.name === "crm_config" && [old, next].every(hasOnePlainSet)) {
      change.push(...optionCommands(changedValues(clusterOptionsOf(before), clusterOptionsOf(after))));
    } else {
      const namesRebuilt = ({ source }: XmlElement) => rebuilt.some((id) => source.includes(`"${id}"`));
      const affected = (section: XmlElement, other: XmlElement) => [
        ...new Set([...onlyIn(section, other), ...childElements(section).filter(namesRebuilt)]),
      ];
      remove.push(...affected(old, next).map((each) => removeElement(next.name, each)));
      // Constraints may refer to tags, which follow them in the CIB.
      add.unshift(...affected(next, old).map((each) => addElement(next, each)));
    }
  }
  return joined([
    ...stop,
    asOneChange(joined([...remove, ...change, ...add, ...capacityCommands(before, after)])),
  ]);
}

const hasOnePlainSet = (section: XmlElement): boolean =>
  childElements(section).length <= 1 && childElements(section).every(isPlainSet);

/** `--force`: the tools do not know the console's own options. Pacemaker sets `cluster-name` itself. */
const optionCommands = (options: Values): Command[] =>
  Object.entries(options)
    .filter(([name]) => name !== "cluster-name")
    .map(([name, value]) =>
      value === ""
        ? command(
            sh`pcs property unset ${name} --force`,
            sh`crm_attribute --type crm_config --name ${name} --delete`,
          )
        : command(
            sh`pcs property set ${`${name}=${value}`} --force`,
            sh`crm --force configure property ${`${name}=${value}`}`,
          ),
    );

const capacityCommands = (before: Definition, after: Definition): Command[] =>
  after.nodes.flatMap(({ name: node }) =>
    Object.entries(
      changedValues(
        nodeUtilization(clusterOptionsOf(before), node),
        nodeUtilization(clusterOptionsOf(after), node),
      ),
    ).map(([name, value]) =>
      command(
        sh`pcs node utilization ${node} ${`${name}=${value}`}`,
        sh`crm node utilization ${node} ${value === "" ? ["delete", name] : ["set", name, value]}`,
      ),
    ),
  );
