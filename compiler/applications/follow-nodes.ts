import { afterCompiling } from "@/compiler/compile";
import { nodeFollowers } from "@/features/compiler";
import type { Definition } from "@/protocol/definition";

/** A changed definition as it will be stored: with its applications adapted to its nodes and their addresses. */
export const withNodesFollowed = (before: Definition, changed: Definition): Definition =>
  afterCompiling(nodeFollowers.reduce((after, follow) => follow(before, after), changed));
