import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import * as api from '@/app/_client/api'
import * as queries from '@/app/_client/use-query'
import { signInWithSecrets } from './carry-secrets'
import * as sessions from './sign-in'
import * as throwaway from './throwaway'

const [owner, trial, other] = [1, 2, 3].map((n) => numberToHex(n, { size: 20 }))
const copy = { owner: trial, receiver: owner, names: ['B'] }

test.each([
  ['copies only what the account lacks', {}, [copy]],
  ['signs in first if another owner is signed in', { session: other }, ['signed in', copy]],
  ['copies nothing if the account has all', { held: ['A', 'B'] }, []],
  ['copies nothing from a key that has not deployed the workflow', { deployer: other }, []],
  ['copies nothing to the throwaway key itself', { key: owner, deployer: owner }, []],
])('signing in with secrets %s', async (_, { session = owner, held = ['A'], deployer = trial, key = trial }, expected) => {
  const steps = []
  const reply = {
    owner: session,
    secrets: held.map((name) => ({ name })),
    deployments: [{ owner: deployer }],
    instance: numberToHex(1, { size: 32 }),
    nowMs: 0,
  }
  vi.spyOn(api, 'callApi').mockImplementation(async (_, { body }) => (body ? steps.push(body.copy) : reply))
  vi.spyOn(queries, 'refreshQueries').mockResolvedValue()
  vi.spyOn(sessions, 'signIn').mockImplementation(async () => steps.push('signed in'))
  vi.spyOn(throwaway, 'findThrowawayKey').mockResolvedValue(key)
  vi.spyOn(throwaway, 'signWithThrowaway').mockResolvedValue('0x')
  await signInWithSecrets({ owner }, ['A', 'B'], 'workflow')
  expect(steps).toMatchObject(expected)
})
