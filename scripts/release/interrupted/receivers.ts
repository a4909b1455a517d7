import { createTestClient, http } from 'viem'
import type { Running } from '../running-release'

/** The contract that each deployment calls. */
export const RECEIVERS = {
  recovered: `0x${'21'.repeat(20)}`,
  retry: `0x${'22'.repeat(20)}`,
  events: `0x${'23'.repeat(20)}`,
  afterWrite: `0x${'24'.repeat(20)}`,
  upkeep: `0x${'25'.repeat(20)}`,
  unpaid: `0x${'26'.repeat(20)}`,
  held: `0x${'27'.repeat(20)}`,
  once: `0x${'28'.repeat(20)}`,
  rearmed: `0x${'29'.repeat(20)}`,
  orders: `0x${'2a'.repeat(20)}`,
} as const

/** `logs` emits the data of each call, so that a test can count the calls. */
const BYTECODES = {
  logs: '0x365f5f37365fa000',
  reverts: '0x5f5ffd',
  logsUnlessOrder2: '0x600435600214601157365f5f37365fa0005b5f5ffd',
} as const

export const setReceiver = (
  { chainRpcUrl }: Pick<Running, 'chainRpcUrl'>,
  name: keyof typeof RECEIVERS,
  behaviour: keyof typeof BYTECODES,
) => createTestClient({ mode: 'anvil', transport: http(chainRpcUrl) }).setCode({ address: RECEIVERS[name], bytecode: BYTECODES[behaviour] })

/** The account that the Safe’s jobs pay. */
export const SAFE_RECIPIENT = `0x${'31'.repeat(20)}` as const
