/** Has a folder for each version, with one for each instance. The resource agent has the rest, in database_layouts.py. */
export const DEBIAN_INSTANCES = "/etc/postgresql";
/** Of the user postgres in all RPMs. */
export const RPM_HOME = "/var/lib/pgsql";
