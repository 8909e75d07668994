import { z } from "zod";
import {
  drillCheckSchema,
  drillEverySchema,
  drillPlanSchema,
  drillScheduleSchema,
  drillSchema,
} from "@/features/drills/protocol";
import { idSchema, instantSchema, typedNameSchema } from "@/protocol/names";
import { pageQuery } from "@/protocol/page-query";

const params = z.strictObject({ id: idSchema });
const query = z.strictObject({});
const body = z.strictObject({});

/** Schemas of the platform that are made of features' own, so that no feature can import them. */
export interface SharedSchemas<Operation extends z.ZodType, Incident extends z.ZodType> {
  operation: Operation;
  incident: Incident;
}

/** The endpoints of drills. A drill is run by the operation `drill.run`. */
export const drillApi = <Operation extends z.ZodType, Incident extends z.ZodType>({
  operation,
  incident,
}: SharedSchemas<Operation, Incident>) =>
  ({
    /** Newest first. Without `limit`, 200. */
    listDrills: {
      audit: null,
      method: "get",
      path: "/api/v1/clusters/{id}/drills",
      params,
      query: pageQuery(idSchema),
      body,
      answer: z.array(drillSchema),
    },
    /** With its steps, and what the nodes recorded of it as incidents. Problem `drill.unknown`. */
    getDrill: {
      audit: null,
      method: "get",
      path: "/api/v1/clusters/{id}/drills/{drill}",
      params: params.extend({ drill: idSchema }),
      query,
      body,
      answer: z.strictObject({
        drill: drillSchema,
        operation: z.nullable(operation),
        incidents: z.array(incident),
      }),
    },
    /** Whether a drill may run now: asked of the cluster and of the servers it concerns. Changes nothing. */
    checkDrill: {
      audit: "run.read",
      method: "post",
      path: "/api/v1/clusters/{id}/drill-checks",
      params,
      query,
      body: z.strictObject({ plan: drillPlanSchema }),
      answer: drillCheckSchema,
    },
    listDrillSchedules: {
      audit: null,
      method: "get",
      path: "/api/v1/clusters/{id}/drill-schedules",
      params,
      query,
      body,
      answer: z.array(drillScheduleSchema),
    },
    /** Problem `drill-schedule.too-many`. */
    scheduleDrill: {
      // It runs later by the rights of a person.
      inPerson: true,
      audit: "drill.schedule",
      method: "post",
      path: "/api/v1/clusters/{id}/drill-schedules",
      params,
      query,
      body: z.strictObject({
        plan: drillPlanSchema,
        at: instantSchema.max(253_402_300_799_999),
        every: drillEverySchema,
        /** As for `drill.run`. */
        confirmName: typedNameSchema.nullable().default(null),
      }),
      answer: drillScheduleSchema,
    },
    /** Problem `drill-schedule.unknown`. */
    removeDrillSchedule: {
      audit: "drill.remove-schedule",
      method: "delete",
      path: "/api/v1/clusters/{id}/drill-schedules/{schedule}",
      params: params.extend({ schedule: idSchema }),
      query,
      body,
      answer: z.strictObject({}),
    },
  }) as const;
