/** English texts about the picture of dependencies. */
export const dependencyMap = {
  title: "Dependencies between groups",
  intro:
    "An arrow points to the group that another one depends on. Within a group, resources start from top to bottom.",
  none: "No group depends on another one.",
  howToAdd: "To add a dependency, open a resource and choose Properties ▸ Dependencies.",
  independent: "Independent groups",
  must: {
    order: "{one} starts after {other}",
    together: "{one} runs with {other}",
    apart: "{one} never runs with {other}",
  },
  should: {
    order: "{one} starts after {other} if both start",
    together: "{one} prefers to run with {other}",
    apart: "{one} avoids {other}",
  },
};
