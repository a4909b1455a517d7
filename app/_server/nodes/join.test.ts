import { numberToHex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { expect, test, vi } from 'vitest'
import { joinDigest } from '@/engine/server'
import * as database from '../database'
import * as installation from '../installation'
import * as audit from '../team/audit'
import * as rows from './invitation-rows'
import { joinAsOperator } from './join'

const node = privateKeyToAccount(numberToHex(1, { size: 32 }))
const [address, other] = [node.address.toLowerCase(), numberToHex(2, { size: 20 })]
const join = { instance: 'instance', token: 'token', name: 'New' }
const signature = await node.sign({ hash: joinDigest(join) })
const added = { source: 'added', name: 'Earlier' }

test.each([
  ['an open invitation', {}, ['added', 'used up', 'New']],
  ['an open invitation, as a known operator', { operator: added }, ['used up', 'Earlier']],
  ['the invitation that it has used', { usedBy: address, operator: added }, ['Earlier']],
  ['that invitation after its removal', { usedBy: address }, [expect.stringContaining('an admin has removed it')]],
  ['another node’s invitation', { usedBy: other }, [expect.stringContaining('Another node has already used')]],
  ['an expired invitation', { pass: { expiresMs: 0 } }, [expect.stringContaining('has expired')]],
  ['a withdrawn invitation', { pass: { endedMs: 1 } }, [expect.stringContaining('was withdrawn')]],
  ['an open invitation, while it is banned', { operator: { ...added, bannedMs: 1 } }, [expect.stringContaining('is banned')]],
  ['another name than it has signed', { name: 'Other' }, [expect.stringContaining('is not signed by')]],
])('a node joins with %s', async (_, { usedBy = null, operator = null, pass, name = join.name }, expected) => {
  const steps: string[] = []
  const row = { owner: other, operator: usedBy, pass: { endedMs: null, tokenId: null, expiresMs: Number.MAX_SAFE_INTEGER, ...pass } }
  vi.spyOn(database, 'database').mockReturnValue({
    nodeInvitation: { findFirst: async () => row, update: async () => steps.push('used up') },
    operator: { findUnique: async () => operator },
  })
  vi.spyOn(installation, 'installation').mockReturnValue({
    instance: async () => ({ id: join.instance }),
    async addOperator(named) {
      steps.push('added')
      return named
    },
  })
  vi.spyOn(rows, 'withInvitationLock').mockImplementation((change) => change())
  vi.spyOn(audit, 'writeOperatorEntry').mockResolvedValue()
  const result = await joinAsOperator({ body: { token: join.token, name, address, signature } }).then(
    (joined) => joined.name,
    ({ message }) => message,
  )
  expect([...steps, result]).toEqual(expected)
})
