import { followJob, startJob } from "@/agent/jobs/job-tasks";
import { readClusterOptions } from "@/agent/pacemaker/cluster-options";
import { cancelTask } from "@/agent/tasks/cancel-task";
import { checkAddress } from "@/agent/tasks/check-address";
import { applyConfiguration, readConfiguration } from "@/agent/tasks/cib-tasks";
import { cleanFailures } from "@/agent/tasks/clean-failures";
import {
  readAuthkey,
  readConfiguration as readCorosync,
  removeCluster,
  writeConfiguration,
} from "@/agent/tasks/configure-cluster";
import { confirmOff } from "@/agent/tasks/confirm-off";
import { failResource } from "@/agent/tasks/fail-resource";
import { checkFenceDevice, describeFenceType, listFenceTypes } from "@/agent/tasks/fence-agents";
import { fenceNode } from "@/agent/tasks/fence-node";
import { followCluster } from "@/agent/tasks/follow-cluster";
import { forgetFailovers } from "@/agent/tasks/forget-failovers";
import { installPackages } from "@/agent/tasks/install-packages";
import { readLinksTask, waitLinks } from "@/agent/tasks/links";
import { clearLostMove } from "@/agent/tasks/move-constraint";
import { moveGroup } from "@/agent/tasks/move-group";
import { movePromoted } from "@/agent/tasks/move-promoted";
import { answerProbes, askProbe, stopProbes } from "@/agent/tasks/probe";
import { readAllocationTask } from "@/agent/tasks/read-allocation";
import { readProtection } from "@/agent/tasks/read-protection";
import { reportHost } from "@/agent/tasks/report-host";
import { resolveNames } from "@/agent/tasks/resolve-names";
import { describeResourceType, listResourceTypes, validateResource } from "@/agent/tasks/resource-agents";
import {
  forgetNode,
  reloadCorosync,
  restartCluster,
  startCluster,
  stopCluster,
  waitOnline,
} from "@/agent/tasks/run-engine";
import { searchPackages } from "@/agent/tasks/search-packages";
import { setMaintenance } from "@/agent/tasks/set-maintenance";
import { setStandby } from "@/agent/tasks/set-standby";
import { simulateChange, simulateConfiguration } from "@/agent/tasks/simulate-change";
import type { Executor } from "@/agent/tasks/task-context";
import { readUpdateOutcome, updateAgent } from "@/agent/tasks/update-agent";
import { waitForResources } from "@/agent/tasks/wait-for-resources";
import { waitTiming } from "@/agent/tasks/wait-timing";
import {
  connectToWitness,
  disconnectFromWitness,
  readWitnessCertificate,
  registerWitnessCertificate,
  requestWitnessCertificate,
  retireWitness,
  revokeAtWitness,
  serveAsWitness,
  signWitnessCertificate,
} from "@/agent/tasks/witness";
import { agentFeatures } from "@/features/agent";
import type { TaskType } from "@/protocol/agent-task";
import { mergedParts } from "@/protocol/feature-list";

/** Does not compile while one is missing. */
export const executors: { [T in TaskType]: Executor<T> } = {
  "packages.install": installPackages,
  "packages.find": searchPackages,
  "host.report": reportHost,
  "names.resolve": resolveNames,
  "probe.answer": answerProbes,
  "probe.ask": askProbe,
  "probe.stop": stopProbes,
  "address.check": checkAddress,
  "fence-types.list": listFenceTypes,
  "fence-type.describe": describeFenceType,
  "fence-device.check": checkFenceDevice,
  "resource-types.list": listResourceTypes,
  "resource-type.describe": describeResourceType,
  "resource.validate": validateResource,
  "cluster-options.describe": readClusterOptions,
  "cluster.write-configuration": writeConfiguration,
  "cluster.read-configuration": readCorosync,
  "cluster.read-authkey": readAuthkey,
  "cluster.start": startCluster,
  "cluster.stop": stopCluster,
  "cluster.restart": restartCluster,
  "cluster.wait-online": waitOnline,
  "cluster.wait-timing": waitTiming,
  "witness.serve": serveAsWitness,
  "witness.request-certificate": requestWitnessCertificate,
  "witness.sign-certificate": signWitnessCertificate,
  "witness.read-certificate": readWitnessCertificate,
  "witness.register-certificate": registerWitnessCertificate,
  "witness.revoke": revokeAtWitness,
  "witness.connect": connectToWitness,
  "witness.disconnect": disconnectFromWitness,
  "witness.retire": retireWitness,
  "cluster.read-protection": readProtection,
  "cluster.read-links": readLinksTask,
  "cluster.wait-links": waitLinks,
  "cluster.reload-corosync": reloadCorosync,
  "cluster.forget-node": forgetNode,
  "cluster.follow": followCluster,
  "cluster.remove": removeCluster,
  "cib.apply": applyConfiguration,
  "cib.read": readConfiguration,
  "allocation.read": readAllocationTask,
  "resources.wait": waitForResources,
  "simulate.configuration": simulateConfiguration,
  simulate: simulateChange,
  "group.move": moveGroup,
  "group.move-promoted": movePromoted,
  "group.clear-move": clearLostMove,
  "node.standby": setStandby,
  "failovers.forget": forgetFailovers,
  "failures.clean": cleanFailures,
  "job.start": startJob,
  "job.follow": followJob,
  "task.cancel": cancelTask,
  "node.fence": fenceNode,
  "node.confirm-off": confirmOff,
  "resource.fail": failResource,
  "node.maintenance": setMaintenance,
  "agent.update": updateAgent,
  "agent.update-outcome": readUpdateOutcome,
  ...mergedParts(agentFeatures, "executors"),
};
