/**
 * Who may import whom (ARCHITECTURE.md): app → components → protocol ← server, agent → protocol,
 * server, agent and lab → compiler → protocol. Features are reached through the lists in features/ (its README.md). The command line
 * knows only the API's description, except for cli/cib, which reads files with the compiler. Tests may
 * use the lab. Every folder may import common.
 */
const only = (folder, allowed) => ({
  name: `${folder}-imports-only-${allowed.join("-and-") || "itself"}`,
  severity: "error",
  from: { path: `^${folder}/`, pathNot: "\\.test\\.tsx?$" },
  to: {
    path: "^(app|components|server|agent|protocol|compiler|cli|lab|e2e|bench)/",
    pathNot: `^(${[folder, ...allowed].join("|")})/`,
  },
});

/** The same for the files of features that belong to one process: `part` is a folder or file of a feature, or its list. */
const featurePart = (part, allowed) => ({
  name: `${part}-of-features-imports-only-${allowed.join("-and-")}`,
  severity: "error",
  from: {
    path: [`^features/${part}`, `^features/[^/]+/${part}`, `^features/storage/[^/]+/${part}`],
    pathNot: "\\.test\\.tsx?$",
  },
  to: {
    path: "^(app|components|server|agent|protocol|compiler|cli|lab|e2e|bench)/",
    pathNot: `^(${allowed.join("|")})/`,
  },
});

/** Folders of components/ that all screens share, the lowest first. */
const shared = "ui i18n console place forms state verbs operation session dialogs drift editing".split(" ");
const sharedLayers = shared.map((folder, at) => ({
  name: `components-${folder}-imports-only-lower-folders`,
  severity: "error",
  // An operation's progress shows its approval, and the buttons of its next steps.
  from: {
    path: `^components/${folder}/`,
    pathNot: ["\\.test\\.tsx?$", "^components/operation/(operation-progress|next-step-buttons)\\.tsx$"],
  },
  to: { path: "^components/", pathNot: `^components/(${shared.slice(0, at + 1).join("|")})/` },
}));

/** Helpers of tests, and the list of the features' cases. */
const testing = "/testing(/|\\.ts$)";

module.exports = {
  forbidden: [
    {
      name: "common-imports-nothing",
      severity: "error",
      comment: "It runs in the agent, the console and the browser.",
      from: { path: "^common/", pathNot: "\\.test\\.ts$" },
      to: { pathNot: "^common/" },
    },
    only("protocol", []),
    only("compiler", ["protocol"]),
    only("agent", ["protocol", "compiler"]),
    only("server", ["protocol", "compiler", "agent/package/formats"]),
    only("components", ["protocol"]),
    ...sharedLayers,
    {
      name: "only-the-frame-puts-the-screens-together",
      severity: "error",
      from: {
        path: "^(components|features)/",
        pathNot: ["^components/(frame|verb-table|dialog-host)/", "\\.test\\.tsx?$"],
      },
      to: { path: "^components/(frame|verb-table|dialog-host)/" },
    },
    only("app", ["components", "protocol"]),
    { ...only("cli", []), from: { path: "^cli/", pathNot: "^cli/cib/|\\.test\\.ts$" } },
    only("cli", ["protocol", "compiler"]),
    featurePart("protocol", ["protocol"]),
    featurePart("page", ["protocol"]),
    featurePart("model", ["compiler", "protocol"]),
    featurePart("providers", ["protocol"]),
    featurePart("list", ["protocol"]),
    featurePart("compiler", ["compiler", "protocol"]),
    featurePart("agent", ["agent", "protocol", "compiler"]),
    // Messages that the console sends are in the words of the screens.
    featurePart("server", ["server", "protocol", "compiler", "components/i18n"]),
    featurePart("channels", ["protocol"]),
    featurePart("templates", ["protocol"]),
    featurePart("ui", ["components", "protocol"]),
    {
      name: "platform-reaches-features-through-the-lists",
      severity: "error",
      from: { path: "^(app|components|server|agent|protocol|compiler|cli|lab)/", pathNot: "\\.test\\.tsx?$" },
      to: { path: "^features/[^/]+/" },
    },
    {
      name: "compiler-knows-only-what-features-add-to-it",
      severity: "error",
      from: { path: "^compiler/", pathNot: "\\.test\\.tsx?$" },
      to: { path: "^features/", pathNot: "^features/(compiler|protocol)\\.ts$" },
    },
    {
      name: "features-know-only-each-others-protocol",
      severity: "error",
      comment: "The features in storage/ count as one.",
      from: { path: "^features/([^/]+)/", pathNot: "\\.test\\.tsx?$" },
      to: {
        path: "^features/[^/]+/",
        pathNot: [
          "^features/$1/",
          "^features/[^/]+/protocol\\.ts$",
          "^features/storage/[^/]+/protocol\\.ts$",
        ],
      },
    },
    {
      name: "the-product-imports-nothing-of-its-tests",
      severity: "error",
      from: {
        path: "^(app|components|features|server|agent|protocol|compiler|cli)/",
        pathNot: ["\\.(test|e2e)\\.tsx?$", testing],
      },
      to: { path: testing, pathNot: "^node_modules/" },
    },
    only("lab", ["protocol", "compiler", "cli"]),
    only("e2e", ["protocol", "lab", "bench"]),
    only("bench", ["protocol", "lab", "e2e"]),
    {
      name: "protocol-imports-zod-and-ipaddr-only",
      severity: "error",
      from: { path: "^protocol/", pathNot: "\\.test\\.ts$" },
      to: { dependencyTypes: ["npm", "core"], pathNot: "^node_modules/(zod|ipaddr\\.js)/" },
    },
    {
      name: "compiler-does-no-io",
      severity: "error",
      from: { path: "^compiler/", pathNot: "\\.test\\.ts$" },
      // net is allowed for BlockList, its pure arithmetic of subnets.
      to: { dependencyTypes: ["core"], pathNot: "^net$" },
    },
    {
      name: "the-lab-is-prepared-before-npm-has-installed",
      severity: "error",
      from: { path: "^lab/prepare-lab\\.ts$" },
      to: { path: "^node_modules/", reachable: true },
    },
    { name: "no-circles", severity: "error", from: {}, to: { circular: true } },
  ],
  options: {
    doNotFollow: { path: "node_modules" },
    exclude: { path: "(^|/)(generated|\\.next[^/]*|dist)/" },
    tsConfig: { fileName: "tsconfig.json" },
    tsPreCompilationDeps: true,
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "types", "default"] },
  },
};
