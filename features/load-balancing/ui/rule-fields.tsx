"use client";
import { useTranslations } from "use-intl";
import { TextField } from "@/components/forms/text-field";
import { Button } from "@/components/ui/button";
import { Choice } from "@/components/ui/choice";
import { Checkbox } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import {
  DEFAULT_WEIGHT,
  MOST_ROUTES,
  MOST_RULES,
  type Rule,
  readsHttp,
  ruleSchema,
} from "@/features/load-balancing/protocol-settings";
import {
  FIELD_GRID,
  PortField,
  Refusal,
  ServerChoice,
  type SettingsProps,
} from "@/features/load-balancing/ui/farm-fields";

interface RuleProps {
  /** The rule's path in the request. */
  field: string;
  rule: Rule;
  servers: string[];
  change: (part: Partial<Rule>) => void;
}

export const tcpRule = (port: number): Rule => ruleSchema.parse({ protocol: "tcp", from: port, to: port });
const changedAt = <T,>(list: T[], index: number, part: Partial<T>): T[] =>
  list.map((each, i) => (i === index ? { ...each, ...part } : each));

export function RuleList({ settings, onChange }: SettingsProps) {
  const t = useTranslations("farms.rule");
  const { rules, servers } = settings;
  const set = (next: Rule[]) => onChange({ ...settings, rules: next });
  return (
    <>
      {rules.map((rule, i) => {
        const field = `settings.rules.${i}`;
        const props: RuleProps = { field, rule, servers, change: (part) => set(changedAt(rules, i, part)) };
        return (
          <fieldset key={field} className="flex flex-col gap-3 rounded border border-line p-3">
            <legend className="px-1 font-semibold">{t("title", { number: i + 1 })}</legend>
            <RuleFields {...props} />
            {readsHttp(rule) ? <Routes {...props} /> : null}
            {rules.length > 1 ? (
              <Button className="self-end" onClick={() => set(rules.filter((each) => each !== rule))}>
                {t("remove")}
              </Button>
            ) : null}
          </fieldset>
        );
      })}
      <Button
        className="self-start"
        disabled={rules.length >= MOST_RULES}
        onClick={() => set([...rules, tcpRule(443)])}
      >
        {t("add")}
      </Button>
    </>
  );
}

/** Clears the fields that the protocol hides. */
const withProtocol = (rule: Rule, protocol: Rule["protocol"]): Partial<Rule> => ({
  protocol,
  ...(protocol === "https" ? { serverPort: rule.serverPort ?? 80 } : { certificate: "" }),
  ...(!readsHttp({ protocol }) && {
    routes: [],
    affinity: rule.affinity === "cookie" ? "single" : rule.affinity,
  }),
});

function RuleFields({ field, rule, servers, change }: RuleProps) {
  const t = useTranslations("farms.rule");
  const { protocol, mode, affinity } = ruleSchema.shape;
  return (
    <>
      <div className={FIELD_GRID}>
        <Choice
          label={t("protocol")}
          options={protocol.options}
          textOf={(each) => t(`protocols.${each}`)}
          value={rule.protocol}
          onChange={(next) => change(withProtocol(rule, next))}
        />
        <PortField
          label={t("from")}
          value={rule.from}
          onChange={(from) => change({ from, to: Object.is(rule.from, rule.to) ? from : rule.to })}
        />
        <PortField label={t("to")} value={rule.to} onChange={(to) => change({ to })} />
        <Choice
          label={t("mode")}
          hint={rule.mode === "single" ? t("singleHint") : undefined}
          options={mode.unwrap().options}
          textOf={(each) => t(`modes.${each}`)}
          value={rule.mode}
          onChange={(next) => change({ mode: next })}
        />
        <Choice
          label={t("affinity")}
          hint={t(`affinityHints.${rule.affinity}`)}
          options={affinity.unwrap().options.filter((each) => each !== "cookie" || readsHttp(rule))}
          textOf={(each) => t(`affinities.${each}`)}
          value={rule.affinity}
          onChange={(next) => change({ affinity: next })}
        />
        {rule.serverPort === null ? null : (
          <PortField
            label={t("serverPort")}
            value={rule.serverPort}
            onChange={(serverPort) => change({ serverPort })}
          />
        )}
      </div>
      {(["from", "to"] as const).map((key) =>
        Number.isNaN(rule[key]) ? null : <Refusal key={key} field={`${field}.${key}`} label={t(key)} />,
      )}
      <Checkbox
        label={t("otherPort")}
        checked={rule.serverPort !== null}
        onChange={({ target }) => change({ serverPort: target.checked ? 8080 : null })}
      />
      {rule.protocol === "https" ? (
        <TextField
          label={t("certificate")}
          field={`${field}.certificate`}
          value={rule.certificate}
          onChange={(text) => change({ certificate: text.trim() })}
          required
        />
      ) : null}
      <div className={FIELD_GRID}>
        {servers.map((node) => (
          <NumberField
            key={node}
            label={t("weight", { node })}
            value={rule.weights[node] ?? DEFAULT_WEIGHT}
            min={1}
            max={100}
            error={t("weightInvalid")}
            onChange={(weight) => change({ weights: { ...rule.weights, [node]: weight } })}
          />
        ))}
      </div>
    </>
  );
}

function Routes({ field, rule: { routes }, servers, change }: RuleProps) {
  const t = useTranslations("farms.route");
  return (
    <>
      {routes.map((route, i) => {
        const own = `${field}.routes.${i}`;
        const set = (part: Partial<typeof route>) => change({ routes: changedAt(routes, i, part) });
        return (
          <fieldset key={own} className="flex flex-col gap-2 border-line border-t pt-2">
            <legend className="pr-1 font-medium">{t("title", { number: i + 1 })}</legend>
            <div className={FIELD_GRID}>
              {(["host", "path"] as const).map((key) => (
                <TextField
                  key={key}
                  label={t(key)}
                  field={`${own}.${key}`}
                  value={route[key]}
                  onChange={(text) => set({ [key]: text.trim() })}
                />
              ))}
              <Button
                className="self-end justify-self-end"
                onClick={() => change({ routes: routes.filter((each) => each !== route) })}
              >
                {t("remove")}
              </Button>
            </div>
            <ServerChoice
              field={`${own}.servers`}
              nodes={servers}
              chosen={route.servers}
              onChange={(chosen) => set({ servers: chosen })}
            />
          </fieldset>
        );
      })}
      <div className="flex items-center gap-3">
        <Button
          disabled={routes.length >= MOST_ROUTES}
          onClick={() => change({ routes: [...routes, { host: "", path: "/", servers }] })}
        >
          {t("add")}
        </Button>
        <p className="text-ink-soft text-xs">{t("hint")}</p>
      </div>
    </>
  );
}
