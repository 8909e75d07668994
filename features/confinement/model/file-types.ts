export const UNLABELLED = "unlabeled_t";

/** What files get in places that the policy assigns to no service. */
const general = [UNLABELLED, "default_t", "root_t", "etc_runtime_t", "mnt_t", "usr_t", "var_t", "var_lib_t"];

export const isGeneral = (type: string | null): boolean => type !== null && general.includes(type);

/** The type in a context such as `system_u:object_r:var_t:s0`. */
export const typeIn = (context = ""): string | null => context.trim().split(":")[2] ?? null;
