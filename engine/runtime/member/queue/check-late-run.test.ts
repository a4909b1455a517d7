import { zeroAddress, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { runIdOf } from '../../../protocol/observe/witness'
import { replacedRunBindingOf } from '../../../protocol/paydays/late-run'
import { makeBundle } from '../../../workflow/bundle/make-bundle'
import { compile } from '../../../workflow/compile/compile'
import { graphOf, SAFE, TOKEN, VAULT } from '../../../workflow/compile/safe-calls.fixture'
import { ACCEPTED, CHAIN, catalogue, nodeDeps, verdictOf, word } from '../fake-deps.fixture'
import { checkLateRun } from './check-late-run'

const [FIRST, SECOND] = ['payday', 'payday:retry1'].map((key) => runIdOf(zeroHash, key))
const task = {
  run: { triggerKey: 'payday:retry2' },
  deployment: { id: zeroHash },
  worker: { address: zeroAddress },
  prepared: { targets: { feed: [{ feed: true }] } },
}

const calls = [{ action: 'transfer', contract: TOKEN, decimals: 6, allowance: '100', to: VAULT, amount: '10' }]
const payment = (job: string, settings = {}) => ['safe-calls@3', { safe: SAFE, job, calls, ...settings }]
const nodes = { start: ['interval@1'], plain: payment('Rent'), keyed: payment('Wages', { owedEachTime: true }) }
const bundle = makeBundle(compile(graphOf(nodes, ['start.run > plain.run', 'start.run > keyed.run']), catalogue).compiled)

/** Checks a late run that makes the write of `node`. The member has `signed` slots of earlier runs, and the chain has `delivered` one run. */
async function check({ node = 'plain', signed = {}, delivered }) {
  const deps = nodeDeps()
  deps.chain.call = async ({ data }) => (delivered && data.includes(delivered.slice(2)) ? '0x01' : '0x00')
  const sign = (run, slots = []) =>
    deps.journal.sign(
      run,
      zeroAddress,
      word('set'),
      slots.map((slot) => ({ slot })),
    )
  for (const [run, slots] of Object.entries(signed)) await sign(run, slots)
  const outcome = { reports: [{ node, chain: CHAIN, slot: 0, targetIndex: 0, report: {} }] }
  const verdict = await verdictOf(checkLateRun(task, { bundle, catalogue, outcome }, deps))
  return { verdict, bindings: await Promise.all([FIRST, SECOND].map(async (run) => (await sign(run)).bound)) }
}

test.each([
  ['an attempt without reports', { signed: { [FIRST]: [OUTCOME_SLOT] } }, ACCEPTED],
  ['a signed call', { signed: { [FIRST]: [0] } }, `This worker has signed the same payday in run ${FIRST}.`],
  ['a signed late run', { signed: { [SECOND]: [OUTCOME_SLOT, 0] } }, `This worker has signed the same payday in run ${SECOND}.`],
  ['another committee’s call', { delivered: SECOND }, `Run ${SECOND} has already made a call of this payday.`],
  ['a call that its id protects', { node: 'keyed', signed: { [FIRST]: [0] }, delivered: FIRST }, ACCEPTED],
  ['a feed’s write', { node: 'feed', signed: { [FIRST]: [0] }, delivered: FIRST }, ACCEPTED],
])('the verdict on a late run after %s', async (_, given, verdict) => {
  expect((await check(given)).verdict).toBe(verdict)
})

test('a member that accepts a late run binds its journal for every earlier attempt', async () => {
  expect(await check({})).toEqual({ verdict: ACCEPTED, bindings: [FIRST, SECOND].map(replacedRunBindingOf) })
})
