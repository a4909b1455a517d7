import { expect, onTestFinished, test, vi } from 'vitest'
import { propose } from './propose'

/** Builds an upgrade whose seals have the given hashes, by name. */
const actOf = (hashes: object) => ({
  action: 'upgrade',
  expiryMs: 0,
  terms: { sealed: Object.entries({ A: 'running', B: 'running', ...hashes }).map(([name, hash]) => ({ name, hash })) },
})

test.each([
  { earlier: { A: 'first' }, next: { A: 'second' }, isWithdrawn: true },
  { earlier: { A: 'first' }, next: { A: 'second', B: 'second' }, isWithdrawn: true },
  { earlier: { A: 'first' }, next: {}, isWithdrawn: false },
  { earlier: { A: 'first' }, next: { B: 'second' }, isWithdrawn: false },
  { earlier: { A: 'first', B: 'first' }, next: { A: 'second' }, isWithdrawn: false },
])('a proposal that seals $next withdraws one that seals $earlier: $isWithdrawn', async ({ earlier, next, isWithdrawn }) => {
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {})
  onTestFinished(() => printed.mockRestore())
  const client = {
    listProposals: async () => ({ proposals: [{ id: 'earlier', url: 'LINK', signed: { act: actOf(earlier) } }] }),
    createProposal: async () => ({}),
    withdrawProposal: vi.fn(async () => ({})),
  }
  await propose(client, { sign: (act) => ({ act }) }, actOf(next), { ciphertexts: Object.keys(next).map((name) => ({ name })) })
  expect(client.withdrawProposal.mock.calls).toEqual(isWithdrawn ? [[{ params: { id: 'earlier' } }]] : [])
  expect(printed.mock.calls).toEqual(isWithdrawn ? [[expect.stringContaining('Withdrew the earlier proposal LINK')]] : [])
})
