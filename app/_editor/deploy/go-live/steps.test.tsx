import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test, vi } from 'vitest'
import * as api from '@/app/_client/api'
import * as mutations from '@/app/_client/use-mutation'
import * as session from '@/app/_client/use-session'
import * as wallet from '@/app/_features/wallet'
import * as secrets from '@/app/_features/wallet/carry-secrets'
import { GasStep } from './gas-step'
import { OwnerStep } from './owner-step'
import * as forms from './step-form'
import * as facts from './use-facts'

/** Renders a step, and presses its button. */
async function submit(Step, goLive) {
  const mutation = vi.spyOn(mutations, 'useMutation').mockReturnValue({})
  vi.spyOn(forms, 'StepForm').mockReturnValue(null)
  renderToStaticMarkup(<Step goLive={goLive} deploying={{ refresh() {} }} onNext={() => {}} />)
  await mutation.mock.lastCall[0]()
}

const weiPerDay = '20000000000000000'

test.each([
  ['an admin, where none applies', true, [], [{ kind: 'all', of: null, weiPerDay }]],
  ['an admin, where one applies', true, [1n], []],
  ['an admin, while the budgets are loading', true, undefined, []],
  ['an editor', false, [], []],
])('the proposed budget never replaces another: %s', async (_, isAdmin, budgets, saved) => {
  const call = vi.spyOn(api, 'callApi').mockResolvedValue({})
  vi.spyOn(session, 'useHasRole').mockReturnValue(isAdmin)
  vi.spyOn(facts, 'useGasFacts').mockReturnValue([{ chain: { id: 'c' }, budgets, proposedWeiPerDay: weiPerDay }])
  await submit(GasStep)
  expect(call.mock.calls.map(([, { body }]) => body)).toEqual(saved)
})

const accounts = ['throwaway', 'first', 'began', 'selected'].map((name) => ({ owner: name, address: name, source: name }))

test.each([
  ['selected', 'began', 'selected'],
  ['throwaway', 'began', 'began'],
  ['throwaway', undefined, 'first'],
])('with the account “%s” and the earlier owner “%s”, the owner is “%s”, and never a throwaway key', async (selected, key, owner) => {
  const update = vi.fn()
  vi.spyOn(wallet, 'useWallet').mockReturnValue({ accounts, account: { owner: selected }, choose() {} })
  vi.spyOn(secrets, 'signInWithSecrets').mockResolvedValue()
  await submit(OwnerStep, { answers: { owner: key && { key, address: key } }, update })
  expect(update).toHaveBeenCalledWith({ owner: { key: owner, address: owner } })
})
