import { expect, test, vi } from 'vitest'
import { answerApi, enterAs, findProps, mountHook, untilIdle } from '@/app/_client/browser.fixture'
import { useWallet } from '@/app/_features/wallet'
import { openEmptyProfile } from '@/app/_features/wallet/wallet.fixture'
import { GasStep } from './gas-step'
import { OwnerStep } from './owner-step'
import { StepForm } from './step-form'

/** Mounts a step, and runs the action of its button, if it has one. */
async function submit(Step, goLive) {
  const deploying = { form: { targets: { write: [{ chain: 'c' }] } }, refresh() {} }
  const step = await mountHook(() => Step({ goLive, deploying, onNext() {} }))
  findProps(step.current, StepForm)[0].action?.mutation.run()
  await untilIdle()
}

const weiPerDay = '20000000000000000'
/** The proposal is rounded up to two digits. */
const proposedWeiPerDay = '19500000000000000'

test.each([
  ['an admin, where none applies', 'admin', [], [{ kind: 'all', of: null, weiPerDay }]],
  ['an admin, where one applies', 'admin', [{ kind: 'all', of: null, weiPerDay: '1' }], []],
  ['an admin, while the budgets are unknown', 'admin', undefined, []],
  ['an editor', 'editor', [], []],
])('the proposed budget never replaces another: %s', async (_, role, budgets, saved) => {
  enterAs(role)
  const writes = answerApi({
    listChains: { chains: [{ id: 'c' }], substrateChains: [] },
    ...(budgets && { getBudgets: { budgets, proposedWeiPerDay } }),
    saveBudget: {},
  })
  await submit(GasStep)
  expect(writes.map(({ body }) => body)).toEqual(saved)
})

const accounts = ['throwaway', 'first', 'began', 'selected'].map((name) => ({ owner: name, address: name, source: name }))

test.each([
  ['selected', 'began', 'selected'],
  ['throwaway', 'began', 'began'],
  ['throwaway', undefined, 'first'],
])('with the account “%s” and the earlier owner “%s”, the owner is “%s”, and never a throwaway key', async (selected, key, owner) => {
  const update = vi.fn()
  openEmptyProfile()
  useWallet.setState({ accounts, account: accounts.find((account) => account.owner === selected) })
  answerApi({ listSecrets: { owner } })
  await submit(OwnerStep, { answers: { owner: key && { key, address: key } }, update })
  expect(update).toHaveBeenCalledWith({ owner: { key: owner, address: owner } })
})
