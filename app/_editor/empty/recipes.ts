import type { WireType } from '@/bricks/kit'
import { type GraphNode, MARKET_RECIPE } from '@/engine/core'
import { DEMO_CSV_URL, DEMO_JSON_URL } from '../source/demo-urls'
import type { ResultPart } from './find-sources'
import { SYSTEM_ACCOUNT } from './system-account'
import type { GuideChoice } from './triggers'

/** What the guide knows about the value that the next brick will receive. */
export interface NextValue {
  /** Undefined while the settings before it are incomplete. */
  kind: WireType['kind'] | undefined
  /** Whether a Condition or Perform once decides if the next brick runs. */
  gated: boolean
  /** The names of the values that the source outputs. */
  fields: readonly string[]
  source: 'event' | 'substrate-event' | 'trigger' | 'other'
  /** Whether the value comes from a Sources brick, in which a source has no condition yet. */
  canWait: boolean
  /** Whether a Jump limit can be added. It measures in percent, which does not suit a value that may be 0 or negative. */
  canJump: boolean
  /** Whether the value is a number from a Form. */
  isTyped: boolean
  /** What the user called a confirmed value, or empty text. */
  name: string
  /** The two numbers of a result, if it has two. */
  parts: readonly ResultPart[]
}

/** An answer of the guide: its bricks or the source that it asks for, and the values for which it is offered (all, by default). */
type Recipe = { offered?: (value: NextValue) => boolean } & (
  | { bricks: GuideChoice['bricks'] | ((value: NextValue) => GuideChoice['bricks']) }
  | Required<Pick<GuideChoice, 'icon' | 'source'>>
)

/** JSON counts as a number, because the compiler offers a brick that converts it. So does a type that is not known yet. */
const isNumber = ({ kind = 'json' }: NextValue) => ['decimal', 'price', 'json'].includes(kind)
const isBoolean = ({ kind }: NextValue) => kind === 'bool'
const isUpkeep = ({ fields }: NextValue) => fields.includes('performData')

/** The hints look for this preset, to tell whether the user has replaced it. */
export const CHECK_UPKEEP = 'checkUpkeep(bytes checkData) returns (bool upkeepNeeded, bytes performData)'

/** The answers to each question after the trigger, the most likely first. */
export const RECIPES: Record<'look' | 'agree' | 'onlyIf' | 'write', Readonly<Record<string, Recipe>>> = {
  look: {
    price: { bricks: [{ brick: 'price-oracle' }] },
    url: { icon: 'globe', source: { purpose: 'value', example: DEMO_JSON_URL } },
    csv: { icon: 'table', source: { purpose: 'value', example: DEMO_CSV_URL } },
    result: { icon: 'trophy', source: { purpose: 'result', example: DEMO_JSON_URL } },
    feed: { bricks: [{ brick: 'feed-read' }] },
    contract: { bricks: [{ brick: 'evm-read', config: { mode: 'call', function: 'totalSupply() returns (uint256)' } }] },
    // A finalized block can be a quarter of an hour old, which would delay every upkeep.
    upkeep: {
      bricks: [{ brick: 'evm-read', config: { mode: 'call', function: CHECK_UPKEEP, args: { checkData: '0x' }, finality: 'latest' } }],
    },
    balance: { bricks: [{ brick: 'substrate-read', config: { entry: SYSTEM_ACCOUNT, results: ['data_free'] } }] },
  },
  agree: {
    median: { bricks: ({ kind }) => [{ brick: 'median', config: kind === 'price' ? MARKET_RECIPE.median : {} }], offered: isNumber },
    mean: { bricks: [{ brick: 'mean-trimmed' }], offered: isNumber },
    identical: { bricks: [{ brick: 'identical' }] },
  },
  onlyIf: {
    due: { bricks: [{ brick: 'perform-once' }], offered: (value) => isBoolean(value) && isUpkeep(value) },
    isTrue: { bricks: [{ brick: 'condition', config: { operator: 'is_true' } }], offered: (value) => isBoolean(value) && !isUpkeep(value) },
    isFalse: { bricks: [{ brick: 'condition', config: { operator: 'is_false' } }], offered: isBoolean },
    moved: { bricks: [{ brick: 'deviation', config: MARKET_RECIPE.deviation }], offered: isNumber },
    above: { bricks: [{ brick: 'condition', config: { operator: 'gt', right: '1000' } }], offered: isNumber },
    // A chain has its own trigger for crossings, and no schedule that limits its runs.
    crossed: { bricks: [{ brick: 'hysteresis' }], offered: (value) => isNumber(value) && value.source === 'other' },
    field: { icon: 'filter', source: { purpose: 'condition' }, offered: ({ canWait }) => canWait },
    steady: {
      bricks: [{ brick: 'jump-limit' }],
      offered: (value) => isNumber(value) && value.canJump && (value.source === 'other' || value.isTyped),
    },
    once: { bricks: [{ brick: 'once' }], offered: (value) => !isUpkeep(value) },
    fresh: { bricks: [{ brick: 'dedupe' }] },
    rare: { bricks: [{ brick: 'rate-limit' }], offered: ({ source }) => source !== 'other' },
  },
  write: {
    upkeep: {
      bricks: [{ brick: 'contract-write', config: { signature: 'performUpkeep(bytes performData)', deliveryGas: 500_000 } }],
      offered: isUpkeep,
    },
    // A feed holds one number, and two feeds could be written at different times.
    feed: {
      bricks: ({ name }) => [{ brick: 'feed-write', config: name ? { description: name } : {} }],
      offered: (value) => isNumber(value) && value.parts.length === 0,
    },
    contract: { bricks: (value) => [{ brick: 'contract-write', config: contractSettings(value) }] },
    message: { bricks: (value) => [{ brick: 'notify', config: messageSettings(value) }] },
  },
}

const ABI_TYPES: Readonly<Record<string, string | undefined>> = { bool: 'bool', text: 'string', bytes: 'bytes', address: 'address' }

/** A placeholder function that takes the value. A boolean that a Condition has tested is not passed on. */
function contractSettings({ kind, gated, parts }: NextValue): GraphNode['config'] {
  if (parts.length > 0)
    return {
      signature: `setResult(${parts.map(({ name, isWhole }) => `${isWhole ? 'uint256' : 'int256'} ${name}`).join(', ')})`,
      decimalsOf: Object.fromEntries(parts.map(({ name, isWhole }) => [name, isWhole ? 0 : 8])),
    }
  const type = kind && ABI_TYPES[kind]
  return type ? { signature: kind === 'bool' && gated ? 'execute()' : `setValue(${type} value)` } : {}
}

/** A message names a confirmed value. An alert about an event lists the fields that a message can name, and its transaction or block. */
function messageSettings({ source, fields, parts, name }: NextValue) {
  const values = parts.map((part) => `${part.name} {{${part.name}}}`).join(', ')
  if (values || name) return { message: `${name.replace(/[{}]/g, '') || 'Result'}: ${values || '{{value}}'}` }
  const names = [...fields.filter((name) => /^[a-z]\w{0,31}$/.test(name)), source === 'event' ? 'transaction' : 'block']
  return source === 'event' || source === 'substrate-event'
    ? { message: `Event: ${names.map((name) => `${name} {{${name}}}`).join(', ')}` }
    : {}
}
