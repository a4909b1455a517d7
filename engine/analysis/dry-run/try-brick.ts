import {
  type Brick,
  type ConfigIssue,
  checkExamples,
  describeNearest,
  Fault,
  type FaultData,
  formatType,
  type HttpReply,
  type HttpRequest,
  type InputPort,
  type InputTypes,
  inputPorts,
  type Json,
  outputTypes,
  type PortValues,
  plainValues,
  unknownSettings,
  type Value,
  type WorkflowFacts,
} from '../../../bricks/kit'
import { reachedHosts } from '../../../bricks/kit/definition/permissions'
import { disagreementRemedy } from '../../protocol/agree/disagreement-remedy'
import { quorumOf } from '../../protocol/committee/committee'
import { evaluate } from '../../protocol/evaluate/evaluate'
import { prepare } from '../../protocol/evaluate/program'
import { chainOverHttp } from '../../protocol/observe/chain-reads'
import { permitOnly } from '../../protocol/observe/permit'
import { type OpenSecret, withSecrets } from '../../protocol/observe/secrets'
import { hashOf } from '../../protocol/observe/witness'
import { withSettingFix } from '../../workflow/compile/fix-setting'
import { catalogueOf } from '../../workflow/compile/resolve'
import { describeSchemaIssue } from '../../workflow/graph/describe-schema-issue'
import { fixesOf } from '../../workflow/graph/diagnostic'
import { graphNodeSchema } from '../../workflow/graph/graph'
import { decimalOf, readInput } from './read-input'

/** One brick to run by itself, and what it is given. */
export interface TryInput {
  brick: Brick
  config: unknown
  /** Port → value in JSON form; for an agree brick a list of them, one for each worker. */
  inputs: Record<string, Json> | readonly Record<string, Json>[]
  /** Port → type string, for values whose type cannot be inferred. */
  types?: Readonly<Record<string, string>>
  /** The stored state of a stateful brick. */
  state?: Value | undefined
  nowMs: number
  http: { request(request: HttpRequest): Promise<HttpReply> }
  /** The values for `{secret:NAME}`. Without them, a request that uses a secret fails. */
  secrets?: readonly OpenSecret[]
  /** What the brick would know about its workflow, so that a preview gives the result of a run. */
  workflow?: WorkflowFacts | undefined
  /** What the migration of the settings has corrected, which the result repeats as warnings. */
  changes?: readonly string[]
}

/**
 * The result of running one brick. For a settle brick, `outputs` is the call that it would make. `refused` means that validation stopped it
 * before it ran. `warnings` list the settings and types that had no effect.
 */
export type TryResult = (
  | { ok: true; outputs: PortValues; types: Record<string, string>; reason?: string; remembered?: Value }
  | { ok: false; fault: FaultData; refused?: boolean }
) & { warnings?: string[] }

/** Runs one brick as a plan of one step: the same code, permissions and limits as in a run. Never throws. */
export async function tryBrick(input: TryInput): Promise<TryResult> {
  const warnings = [...(input.changes ?? []), ...warningsOf(input)]
  const warningFields = warnings.length === 0 ? {} : { warnings }
  try {
    return { ...(await attempt(input)), ...warningFields }
  } catch (error) {
    return { ok: false, fault: Fault.from(error).toJSON(), ...warningFields }
  }
}

/** Warns of ignored input: unknown settings, and types for unknown ports. */
function warningsOf({ brick, config, types = {} }: TryInput): string[] {
  const settings = unknownSettings(brick, config).map(({ message }) => message)
  const parsed = brick.config.safeParse(config)
  if (!parsed.success) return settings
  const ports = Object.keys(inputPorts(brick, parsed.data))
  const unknownInputs = Object.keys(types).filter((name) => !ports.includes(name))
  return [...settings, ...unknownInputs.map((name) => `The type of “${name}” is not used: ${unknownInputMessage(brick, name, ports)}`)]
}

const examplesIn = (brick: Brick, settings: unknown): ConfigIssue[] =>
  checkExamples(brick, Object(settings)).map(({ fix: _, ...issue }) => issue)

const unknownInputMessage = ({ title }: Brick, name: string, ports: readonly string[]): string =>
  `${title} has no input “${name}”.${describeNearest(name, ports)}`

async function attempt({
  brick,
  config: given,
  inputs,
  types = {},
  state,
  nowMs,
  http,
  secrets = [],
  workflow,
}: TryInput): Promise<TryResult> {
  const config = readConfig(brick, given)
  const [first = {}, ...others] = Array.isArray(inputs) ? inputs : [inputs]
  const read = (each: Record<string, Json>) => readInputs(brick, config, each, types)
  const { values, inputTypes } = read(first)
  const outputs = outputTypes(brick, config, inputTypes)
  const issue = [...examplesIn(brick, given), ...(brick.check?.({ config, inputs: inputTypes }) ?? [])].find(
    ({ severity = 'error' }) => severity === 'error',
  )
  if (issue) {
    const offered = issue.fix?.title ?? issue.choices?.map(({ title }) => `${title}.`).join(' Or: ')
    const remedy = offered ?? describeSettingFix({ brick, config: given, inputs: inputTypes, ...issue }) ?? 'Change the settings.'
    const fault = new Fault(issue.code, issue.message, { remedy })
    return { ok: false, fault: fault.toJSON(), refused: true }
  }
  if (brick.agree) {
    const votes = [values, ...others.map((each) => read(each).values)].map((one, i) => ({
      worker: `worker ${i + 1}`,
      inputs: plainValues(one),
    }))
    const verdict = brick.agree(votes, config, quorumOf(votes.length), inputTypes)
    if (verdict.ok) return { ok: true, outputs: verdict.outputs, types: outputs }
    throw new Fault('agreement_shortfall', verdict.message, { remedy: disagreementRemedy(brick) })
  }
  if (others.length > 0)
    throw new Fault('bad_input', `${brick.title} takes one set of inputs.`, { remedy: 'Pass one object that maps ports to values.' })
  if (brick.settle) return { ok: true, outputs: callOf(brick, config, values, inputTypes, nowMs), types: outputs }
  const wires = { inputs: withoutGuessedText({ values, inputTypes }, inputPorts(brick, config), types), outputs }
  return runAlone(brick, config, values, wires, { state, nowMs, http: withSecrets(http, secrets, () => nowMs), workflow })
}

function readConfig(brick: Brick, given: unknown): Record<string, unknown> {
  const parsed = brick.config.safeParse(given)
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  const path = issue?.path.join('.') ?? ''
  const code = 'bad_config'
  throw new Fault(code, `${path === '' ? '' : `“${path}”: `}${issue ? describeSchemaIssue(issue, true) : 'The settings are invalid.'}`, {
    remedy:
      describeSettingFix({ brick, config: given, code, path }) ??
      `Check the settings of ${brick.title}. “phat brick list --json” prints their schema.`,
  })
}

interface RejectedSetting extends Pick<ConfigIssue, 'code' | 'path' | 'wants'> {
  brick: Brick
  config: unknown
  inputs?: InputTypes
}

/** Describes the fix that the editor would offer for an invalid setting. Returns undefined if there is none. */
function describeSettingFix({ brick, config, code, path, wants, inputs = {} }: RejectedSetting): string | undefined {
  const settings = graphNodeSchema.shape.config.safeParse(config)
  if (!settings.success || !path) return undefined
  const node = { id: brick.id, config: settings.data }
  const found = withSettingFix({ severity: 'error', code, path, message: '' }, { node, brick, inputs, wants })
  const titles = fixesOf(found).map(({ title }) => title)
  return titles.length === 0 ? undefined : `${titles.join(', or ')}.`
}

function readInputs(brick: Brick, config: unknown, given: Record<string, Json>, types: Readonly<Record<string, string>>) {
  const ports = inputPorts(brick, config)
  const values: PortValues = {}
  const inputTypes: InputTypes = {}
  for (const [name, value] of Object.entries(given)) {
    const port = Object.hasOwn(ports, name) ? ports[name] : undefined
    if (!port)
      throw new Fault('bad_input', unknownInputMessage(brick, name, Object.keys(ports)), {
        remedy: `It has ${Object.keys(ports).join(', ') || 'none'}.`,
      })
    const typed = readInput(name, port, value, Object.hasOwn(types, name) ? types[name] : undefined)
    values[name] = typed.value
    const isGuessedList = typed.type.kind === 'list' && !Object.hasOwn(types, name)
    inputTypes[name] = isGuessedList && port.listsAreJson ? { kind: 'json' } : typed.type
  }
  for (const [name, { optional, absent }] of Object.entries(ports))
    if (!optional && absent !== 'omit' && !Object.hasOwn(given, name))
      throw new Fault('input_missing', `No value was given for “${name}”.`, { remedy: `Give ${name} a value.` })
  return { values, inputTypes }
}

/** A string such as "1.50" may be a text or a decimal. At a port that takes both alike, it has a type only if the caller names one. */
function withoutGuessedText(
  { values, inputTypes }: ReturnType<typeof readInputs>,
  ports: Record<string, InputPort>,
  named: Readonly<Record<string, string>>,
): InputTypes {
  const isGuessed = (port: string) => !Object.hasOwn(named, port) && ports[port]?.accepts.includes('any')
  const mayBeNumber = (port: string) => inputTypes[port]?.kind === 'text' && decimalOf(values[port] ?? null) !== undefined
  return Object.fromEntries(Object.entries(inputTypes).filter(([port]) => !(isGuessed(port) && mayBeNumber(port))))
}

function callOf(brick: Brick, config: unknown, inputs: PortValues, inputTypes: InputTypes, nowMs: number): PortValues {
  const id = hashOf('phat.try/1', brick.id)
  const call = brick.settle?.call({ config, inputs, inputTypes, nowMs, deployment: id, bundle: id, run: id })
  if (call?.refused) throw call.refused
  return { interface: brick.settle?.interface(config) ?? '', data: call?.data ?? '0x', deliveryGas: String(call?.deliveryGas ?? 0) }
}

async function runAlone(
  brick: Brick,
  config: Record<string, unknown>,
  inputs: PortValues,
  { inputs: inputTypes, outputs }: { inputs: InputTypes; outputs: Record<string, string> },
  { state, nowMs, http, workflow }: Pick<TryInput, 'state' | 'nowMs' | 'http' | 'workflow'>,
): Promise<TryResult> {
  const { id, version, kind } = brick
  const step = {
    id: 'brick',
    brick: id,
    version,
    kind,
    part: 'head' as const,
    config: config as Record<string, never>,
    inputs: Object.fromEntries(Object.keys(inputs).map((port) => [port, { node: 'given', port }])),
  }
  const { chainsRead = [], ...declared } = brick.permissions?.(config) ?? {}
  const limits = { requests: 0, bytes: 0, timeMs: 0, ...brick.limits?.(config) }
  const restrictedHttp = permitOnly(http, {
    permissions: { hosts: reachedHosts(declared), chainsRead: [...chainsRead], gatewayTrust: false },
    limits,
  })
  const types = Object.fromEntries([
    ...Object.entries(inputTypes).map(([port, type]) => [`given.${port}`, formatType(type)]),
    ...Object.entries(outputs).map(([port, type]) => [`brick.${port}`, type]),
  ])
  const { traces, remembered } = await evaluate({
    program: prepare([step], types, catalogueOf([brick])).map((one) => (workflow ? { ...one, workflowFacts: () => workflow } : one)),
    known: new Map([['given', inputs]]),
    host: { http: restrictedHttp, chain: chainOverHttp(restrictedHttp) },
    nowMs,
    trigger: brick.trigger?.sample?.(config, nowMs) ?? brick.trigger?.input(nowMs) ?? null,
    ...(state === undefined ? {} : { state: { brick: state } }),
  })
  const trace = traces.brick
  if (trace?.state !== 'ok') return { ok: false, fault: trace?.fault ?? Fault.from(new Error('It did not run.')).toJSON() }
  return {
    ok: true,
    outputs: trace.outputs,
    types: outputs,
    ...(trace.reason === undefined ? {} : { reason: trace.reason }),
    ...(remembered.brick === undefined ? {} : { remembered: remembered.brick }),
  }
}
