import { type ConfigIssue, defineBrick, formatCount, type VersionContext, type WireType } from '../kit'
import { formatSignature } from './format-signature'
import { isScaledId } from './ids'
import { layoutOf } from './layout'
import { type ContractWriteConfig, contractWriteConfig } from './v1/config'
import { encodeCall, lossOf } from './v1/encode'
import { type Parameter, portOf, readFunction, readParameters } from './v1/signature'

/** Version 1 applies decimals to every integer by default, including ids and counts. */
export default defineBrick({
  id: 'contract-write',
  version: 1,
  replaced: { differs: describeDifference, upgrade: migrateDecimals },
  kind: 'settle',
  title: 'Contract write',
  summary: 'Calls a function of your contract with agreed values.',
  icon: 'file-pen-line',
  needs: [],
  config: contractWriteConfig,
  settingConditions: { signature: { mode: ['function'] }, report: { mode: ['onReport'] } },
  inputs: (config) => Object.fromEntries(parametersOf(config).map((parameter) => [parameter.name, portOf(parameter)])),
  outputs: {},
  check: ({ config }) => checkDecimals(config),
  summaryPhrase: (config) => `call ${nameOf(config)} on your contract`,
  editor: {
    subtitle: nameOf,
    rows: (config) => [
      { label: 'Decimals', value: String(config.decimals) },
      { label: 'Gas limit', value: formatCount(config.deliveryGas), unlessDefault: 'deliveryGas' },
    ],
  },
  settle: {
    interface: interfaceOf,
    signature: formatSignature,
    layout: (config) => layoutOf({ ...config, decimalsOf: decimalsByPort(config) }),
    results: (config) => [{ kind: 'action', verb: 'call', object: interfaceOf(config).replace(/\(.*/, '') }],
    decimals: decimalsByPort,
    deliveryGas: ({ deliveryGas }) => deliveryGas,
    call(context) {
      const refused = lossOf(context)
      return { data: encodeCall(context), deliveryGas: context.config.deliveryGas, ...(refused ? { refused } : {}) }
    },
  },
})

const parametersOf = (config: ContractWriteConfig): Parameter[] =>
  config.mode === 'function' ? readFunction(config.signature).parameters : readParameters(config.report)

function decimalsByPort(config: ContractWriteConfig): Record<string, number> {
  return Object.fromEntries(parametersOf(config).map(({ name }) => [name, config.decimalsOf[name] ?? config.decimals]))
}

/** The selector’s canonical form, such as `setPrice(uint256,string)`. */
function interfaceOf(config: ContractWriteConfig): string {
  if (config.mode === 'onReport') return 'onReport(bytes,bytes)'
  const { name, parameters } = readFunction(config.signature)
  return `${name}(${parameters.map(({ type }) => type.replace(/^(u?int)(?=$|\[)/, '$1256')).join(',')})`
}

function nameOf(config: ContractWriteConfig): string {
  return config.mode === 'onReport' ? 'onReport' : (/^\s*(?:function\s+)?([\w$]+)/.exec(config.signature)?.[1] ?? 'a function')
}

function checkDecimals(config: ContractWriteConfig): ConfigIssue[] {
  const names = new Set(parametersOf(config).map(({ name }) => name))
  return Object.keys(config.decimalsOf)
    .filter((name) => !names.has(name))
    .map((name) => ({
      code: 'unknown_parameter',
      severity: 'warning',
      path: 'decimalsOf',
      message: `No parameter is named “${name}”, so its decimals have no effect.`,
    }))
}

/** The integers of the call, with the decimals that each is written with. A time is never scaled, so it is left out. */
function integersOf(config: ContractWriteConfig, { inputs = {} }: Pick<VersionContext, 'inputs'> = {}) {
  const isTime = (type: WireType | undefined) => (type?.kind === 'list' ? type.of : type)?.kind === 'time'
  return parametersOf(config)
    .filter(({ name, type }) => /^u?int/.test(type) && !isTime(inputs[name]))
    .map(({ name, type }) => ({ name, type, decimals: config.decimalsOf[name] ?? config.decimals }))
}

function describeDifference(config: ContractWriteConfig, _settings?: unknown, workflow?: VersionContext): string | undefined {
  let scaled: ReturnType<typeof integersOf>
  try {
    scaled = integersOf(config, workflow).filter(({ decimals }) => decimals > 0)
  } catch {
    // An invalid signature is reported separately.
    return undefined
  }
  const id = scaled.find(({ name, type, decimals }) => isScaledId(name, rangeOf(type), decimals))
  const shown = id ?? scaled[0]
  if (!shown) return undefined
  const now = `“${shown.name}” is written with ${shown.decimals} decimals, 7 as 7${'0'.repeat(shown.decimals)}`
  return id
    ? `${now}, though it looks like an id or a count. Later versions can write it unscaled; the upgrade itself does not change the call.`
    : `${now}, like every integer of this call. Later versions scale only parameters that have decimals set; the upgrade sets them, so the call does not change.`
}

const rangeOf = (type: string) => ({ signed: type.startsWith('i'), bits: Number(/\d+/.exec(type)?.[0] ?? 256) })

/** Migrates the settings so that later versions make the same calls, by setting each integer’s decimals explicitly. */
function migrateDecimals(settings: Readonly<Record<string, unknown>>, workflow?: VersionContext): Record<string, unknown> {
  const { decimals: _, ...others } = settings
  const parsed = contractWriteConfig.safeParse(settings)
  if (!parsed.success) return others
  const decimalsOf = Object.fromEntries(integersOf(parsed.data, workflow).map(({ name, decimals }) => [name, decimals]))
  return { ...others, decimalsOf: { ...parsed.data.decimalsOf, ...decimalsOf } }
}
