import fc from 'fast-check'
import { REACTIONS } from '../../../protocol/settle/rejections/classes'
import { REJECTION_SAMPLES, type RejectionSample } from '../../../protocol/settle/rejections/samples.fixture'
import { CONFIRMATIONS } from '../model/chain.fixture'

/** The usual base fee and the tip that nodes suggest, in gwei. The base fee is so high that a cap of one coin matters. */
export const USUAL_BASE_FEE_GWEI = 250
export const SUGGESTED_TIP_GWEI = 2
/** The chain’s max gas price. The highest spike is above it. */
export const MAX_FEE_GWEI = 10_000
export const MAX_LAG_BLOCKS = 12
/** The number of kinds of deployment. A sequence uses three of them. */
export const KINDS = 5

/** What a node demands of a transaction. */
export interface NodeRules {
  /** The most for the gas limit times the max fee, in coins. */
  feeCap?: number
  minTipGwei?: number
  gasCap?: number
  /** A sequencer has no queue, so it rejects what it cannot mine now. */
  isSequencer?: boolean
}

/** How a node mistreats a transaction. One that it leaks is in no node’s pool, but reaches the miner when a rival for its nonce does. */
export type SendFault =
  | { kind: 'rejects' | 'rejects but keeps' | 'rejects but leaks'; error: RejectionSample }
  | { kind: 'times out but keeps' | 'accepts and drops' | 'accepts and withholds' }

/** What is wrong with a node during one step. */
export type NodeFault = SendFault | { kind: 'down' } | { kind: 'lags'; blocks: number } | { kind: 'stricter rules'; rules: NodeRules }

/** One period of a sequence. Its faults begin before its messages are sent, and end with it. Numbers name the sequence’s deployments. */
export interface Step {
  blocks: number
  messages: number[]
  /** This deployment is succeeded by a new one, whose signer set and feed are not on chain yet. */
  deploys?: number | undefined
  nodes: (NodeFault | undefined)[]
  /** Both nodes mistreat the transactions of this deployment alone. */
  victim?: { deployment: number; fault: SendFault } | undefined
  baseFeeGwei: number
  /** All of the relayer’s balance but this many coins is gone. */
  balance?: number | undefined
  /** Both nodes lose their pools after the messages are sent. */
  clearsPools: boolean
  /** The engine dies at this operation on the store or a node, and stays down for some blocks. */
  kill?: { afterOperations: number; downBlocks: number } | undefined
  /** The newest blocks are replaced at the end of the step. Their transactions return to the pools, or are lost. */
  reorg?: { depth: number; keepsTransactions: boolean } | undefined
}

/** What both kinds of sequence have. `rules` are the nodes’ configuration, which is no fault and stays in force to the end. */
interface Setting {
  kinds: number[]
  rules: NodeRules[]
  /** Which transaction is mined if the pools hold different ones for a nonce. After each reorg it is the other one. */
  minerPrefers: 'oldest' | 'newest'
}

/** A sequence in which only the first deployment’s transactions are mistreated, while the second one must keep writing. */
export interface Blockade {
  fault: SendFault
  isVictimNew: boolean
  /** How many messages the victim gets at the start. It gets another after each write of the second deployment. */
  messages: number
  /** How many times the second deployment must write before the fault ends. */
  writes: number
  /** A reorg just after the last of those writes. */
  reorg: Step['reorg']
}

export type Sequence = Setting & { number: number } & ({ steps: Step[] } | { blockade: Blockade })

const sometimes = <Value>(oneIn: number, value: fc.Arbitrary<Value>) =>
  fc.oneof({ weight: oneIn - 1, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: value })
const pair = <Value>(value: fc.Arbitrary<Value>) => fc.array(value, { minLength: 2, maxLength: 2 })
const deployment = fc.nat(2)

/** Each class is equally likely, however many wordings it has. */
const error = fc.oneof(
  ...Object.keys(REACTIONS)
    .map((name) => REJECTION_SAMPLES.filter((sample) => sample.class === name))
    .filter((samples) => samples.length > 0)
    .map((samples) => fc.constantFrom(...samples)),
)
const rejection = fc.record({ kind: fc.constantFrom('rejects', 'rejects but keeps', 'rejects but leaks'), error })
const silentFault = fc.record({ kind: fc.constantFrom('times out but keeps', 'accepts and drops', 'accepts and withholds') })
const sendFault = fc.oneof({ weight: 2, arbitrary: rejection }, { weight: 1, arbitrary: silentFault })

const stricterRules = fc.constantFrom<NodeRules>(
  { feeCap: 0.02 },
  { feeCap: 0.15 },
  { feeCap: 0.25 },
  { minTipGwei: 100 },
  { gasCap: 200_000 },
)
const nodeFault = fc.oneof(
  { weight: 5, arbitrary: sendFault },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('down') }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('lags'), blocks: fc.constantFrom(1, 2, 4, MAX_LAG_BLOCKS) }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('stricter rules'), rules: stricterRules }) },
)

const reorg = fc.record({ depth: fc.integer({ min: 1, max: CONFIRMATIONS }), keepsTransactions: fc.boolean() })

const step: fc.Arbitrary<Step> = fc.record({
  blocks: fc.constantFrom(1, 1, 1, 2, 2, 3, 7, 12),
  messages: fc.array(deployment, { maxLength: 3 }),
  deploys: sometimes(7, deployment),
  // A fault of the first node alone is often hidden by the second, so both have the same one in a third of the steps.
  nodes: fc.oneof(
    pair(sometimes(2, nodeFault)),
    pair(nodeFault),
    nodeFault.map((fault) => [fault, fault]),
  ),
  victim: sometimes(6, fc.record({ deployment, fault: sendFault })),
  baseFeeGwei: fc.constantFrom(...Array<number>(6).fill(USUAL_BASE_FEE_GWEI), 30, 700, 1_500, 4_000, 12_000),
  balance: sometimes(12, fc.constantFrom(0, 0.3)),
  clearsPools: fc.constantFrom(false, false, false, false, true),
  kill: sometimes(4, fc.record({ afterOperations: fc.integer({ min: 1, max: 60 }), downBlocks: fc.constantFrom(0, 0, 1, 3) })),
  reorg: sometimes(4, reorg),
})

/** Every transaction of the model can meet these rules at the usual base fee, though not always with the usual headroom or tip. */
const rules = fc.record({
  feeCap: fc.constantFrom(1, 1, 0.5, 100),
  minTipGwei: fc.constantFrom(0, 0, 25),
  isSequencer: fc.constantFrom(false, false, false, true),
})

const setting = {
  kinds: fc.shuffledSubarray([...Array(KINDS).keys()], { minLength: 3, maxLength: 3 }),
  rules: fc.oneof(
    pair(rules),
    rules.map((same) => [same, same]),
  ),
  minerPrefers: fc.constantFrom('oldest', 'newest'),
}

const blockadeWith = (fault: fc.Arbitrary<SendFault>, writes: fc.Arbitrary<number>) =>
  fc.record({ fault, isVictimNew: fc.boolean(), messages: fc.constantFrom(1, 1, 3), writes, reorg: sometimes(2, reorg) })
const blockade = fc.oneof(
  {
    weight: 3,
    arbitrary: blockadeWith(fc.record({ kind: fc.constantFrom('rejects', 'rejects but leaks'), error }), fc.constantFrom(1, 2, 7)),
  },
  {
    weight: 1,
    arbitrary: blockadeWith(fc.record({ kind: fc.constantFrom('accepts and drops', 'accepts and withholds') }), fc.constant(3)),
  },
)

/** A blockade takes many more blocks than other sequences, so only every tenth is one. */
const BLOCKADE_EVERY = 10

/** Returns the seed’s sequences. */
export function sampleSequences(count: number): Sequence[] {
  const parts = fc.record({ ...setting, steps: fc.array(step, { minLength: 2, maxLength: 3 }), blockade })
  return fc.sample(fc.noBias(parts), count).map(({ steps, blockade, ...rest }, at) => ({
    number: at + 1,
    ...rest,
    ...((at + 1) % BLOCKADE_EVERY === 0 ? { blockade } : { steps }),
  }))
}
