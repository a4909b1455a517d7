import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { compile } from '../../../workflow/compile/compile'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { depositSettings, manualCallsGraph, payListGraph, SAFE, TOKEN, VAULT } from '../../../workflow/compile/safe-calls.fixture'
import type { Graph } from '../../../workflow/graph/graph'
import { checksumOf, formatBatchFile, type SafeTransaction } from './batch-file'
import { importBatchFile } from './builder.fixture'
import { describeExposure } from './exposure'
import { listAccounts } from './jobs'
import { allowTransaction, revokeTransaction, setupTransactions, zeroApprovalTransaction } from './transactions'
import { grantsOnlyWhatIsNeeded, revokesJob } from './verify-file'

const FORWARDER = `0x${'f0'.repeat(20)}` as const
const STRANGER = `0x${'ee'.repeat(20)}` as const
const UNTOUCHED = { module: 'absent', isEnabled: false, allowances: [] } as const
const catalogue = catalogueOf(bricks)

function accountOf(graph: Graph) {
  const { compiled, diagnostics } = compile(graph, catalogue)
  const [account] = compiled ? listAccounts(compiled, catalogue) : []
  if (!account) throw new Error(JSON.stringify(diagnostics))
  return account
}

const deposit = accountOf(manualCallsGraph(depositSettings(), { amount: '5' }))
const payList = accountOf(payListGraph('https://example.com/payouts'))
const coins = accountOf(
  payListGraph('https://example.com/payouts', {
    safe: SAFE,
    job: 'coins',
    forEach: true,
    idField: 'id',
    period: 'never',
    calls: [{ action: 'pay', allowance: '2' }],
  }),
)
const fileOf = (transactions: SafeTransaction[], safe = deposit.safe) =>
  formatBatchFile({ chain: deposit.chain, safe, name: 'Zahlung für März', description: '“ü”', transactions }, 1)

test('the checksum sorts keys, and leaves out the name', () => {
  const file = { version: '1.0', meta: { name: 'any', description: 'ü' }, transactions: [{ to: 'a', data: null }] }
  expect(checksumOf(file)).toBe('0xfbb364d551ee6b89d7362641c1af68e904ae63cc2d4650234a788b8f7c2ee2df')
})

test.each([deposit, payList, coins])(
  'the Builder encodes the setup of $jobName as it was built, and shows all but the creation decoded',
  (account) => {
    const transactions = setupTransactions(account, FORWARDER, UNTOUCHED)
    const imported = importBatchFile(fileOf(transactions))
    expect(imported.map(({ to, data }) => [to.toLowerCase(), data])).toEqual(transactions.map(({ to, data }) => [to, data]))
    expect(imported.map(({ name }) => name)).toEqual([undefined, 'enableModule', 'allow', 'grant'])
  },
)

test('a rule’s integers are strings and its flag is a boolean, because the Builder reads them with JSON.parse', () => {
  const [rule] = JSON.parse(
    JSON.parse(fileOf(setupTransactions(coins, FORWARDER, UNTOUCHED))).transactions.at(-1).contractInputsValues.rules,
  )
  expect(rule).toEqual([expect.any(String), '0x00000000', String(2n ** 256n - 1n), '0', '0', expect.any(String), false])
})

test('a file is accepted only if it grants what the signed version needs, or takes permissions away', () => {
  const isAccepted = (transactions: SafeTransaction[], safe?: typeof STRANGER) =>
    grantsOnlyWhatIsNeeded(fileOf(transactions, safe), [deposit], FORWARDER)
  const setup = setupTransactions(deposit, FORWARDER, { ...UNTOUCHED, allowances: [{ asset: STRANGER, limit: 1n, periodS: 60 }] })
  const zeroed = zeroApprovalTransaction({ token: TOKEN, spender: VAULT })
  expect(isAccepted([revokeTransaction(payList.job), ...setup, zeroed])).toBe(true)
  expect(isAccepted(setup, STRANGER)).toBe(false)
  expect(isAccepted(setupTransactions(deposit, STRANGER, UNTOUCHED))).toBe(false)
  expect(isAccepted(setupTransactions({ ...deposit, rules: payList.rules }, FORWARDER, UNTOUCHED))).toBe(false)
  expect(isAccepted([allowTransaction(deposit.job, { asset: TOKEN, limit: 10n ** 12n, periodS: 86_400 })])).toBe(false)
  expect(isAccepted([{ ...zeroed, data: `0x${zeroed.data.slice(2, -1)}1` }])).toBe(false)
  expect(isAccepted([{ to: TOKEN, data: '0x12345678' }])).toBe(false)
})

test('a revoke file is accepted only if it revokes its job, and does nothing else', () => {
  const revoke = revokeTransaction(deposit.job)
  const files = [[revoke], [], [revokeTransaction(payList.job)], [revoke, ...setupTransactions(deposit, FORWARDER, UNTOUCHED)]]
  expect(files.map((transactions) => revokesJob(fileOf(transactions), deposit.jobName))).toEqual([true, false, false, false])
})

test('the exposure names the allowance, its double, who gains, and what nothing caps', () => {
  const usdc = [{ asset: TOKEN, symbol: 'USDC', decimals: 6, balance: 0n }]
  expect(describeExposure(payList, true, usdc)).toEqual([
    'It could spend 1000 USDC every day, and so 2000 USDC around a refill, for the benefit of any address.',
    'It could omit, repeat or reorder the permitted calls, and use up ids so that their items are skipped.',
    'The keys of all simulated workers are on this installation, so whoever controls it is such a quorum.',
  ])
  expect(describeExposure(coins, false)[0]).toBe('It could spend 2 of the chain’s coin in total, for the benefit of any address.')
  expect(describeExposure(deposit, false, usdc)).toEqual([
    `It could spend 1000 USDC every day, and so 2000 USDC around a refill, for the benefit of ${VAULT}.`,
    `It could leave ${VAULT} an approval of up to 1000 USDC, which outlasts revoking.`,
    `It could call deposit on ${VAULT} as often as it likes. No allowance caps the tokens that this moves.`,
    'It could omit, repeat or reorder the permitted calls.',
  ])
})

test.each([
  ['deposit(uint256 amount)', VAULT],
  ['deposit(uint256 amount, address receiver)', 'any address'],
  ['deposit((uint256 amount, address receiver) order)', 'any address'],
  ['deposit(bytes data, uint256 amount)', 'any address'],
  ['addFunds(uint256 id, uint96 amount)', 'any address'],
  ['swap(uint256 amount, uint256 amountOutMin)', 'any address'],
])('an approval and coins for %s, with free arguments, benefit %s', (signature, payee) => {
  const calls = [
    { action: 'approve', contract: TOKEN, decimals: 6, to: VAULT, allowance: '1000' },
    { action: 'function', contract: VAULT, signature, coins: '1', allowance: '1' },
  ]
  const account = accountOf(payListGraph('https://example.com/payouts', { safe: SAFE, job: 'free', forEach: true, idField: 'id', calls }))
  const spending = describeExposure(account, false).filter((sentence) => sentence.startsWith('It could spend'))
  expect(spending.map((sentence) => sentence.split('benefit of ')[1])).toEqual([`${payee}.`, `${payee}.`])
})

test.each([
  [{ action: 'function', contract: VAULT, signature: 'deposit() payable', coins: '1' }, 'any address'],
  [{ action: 'transfer', contract: TOKEN, decimals: 6, to: VAULT }, 'any address'],
  [{ action: 'transfer', contract: TOKEN, decimals: 6, to: STRANGER }, STRANGER],
])('beside a function that passes a contract’s funds on, %j benefits %s', (payment, payee) => {
  const calls = [
    { ...payment, allowance: '1' },
    { action: 'function', contract: VAULT, signature: 'sweep(address receiver)' },
  ]
  const account = accountOf(payListGraph('https://example.com/payouts', { safe: SAFE, job: 'free', forEach: true, idField: 'id', calls }))
  expect(describeExposure(account, false)[0]).toContain(`benefit of ${payee}.`)
})
