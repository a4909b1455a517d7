import { expect, it } from 'vitest'
import type { DeploymentTerms } from '@/engine/core'
import { addressOfByte, LOCAL, localChain, runningTerms, someOperators } from '../sheet.fixture'
import { describeAct } from './describe-act'

const common = {
  text: { version: 3 as const, name: 'Feed', address: '' },
  instance: 'test',
  owner: addressOfByte(1),
  nonce: 0,
  expiryMs: 0,
}

it('says what a first deployment may do', () => {
  expect(describeAct({ action: 'deploy', ...common, terms: runningTerms }, [localChain])).toEqual([
    'You deploy “Feed”.',
    'It may write to a feed of its own on Local chain.',
    '5 of 7 simulated workers must agree on each result.',
    'Nobody can hand its feeds on Local chain to another deployment.',
    'You stake 1,000 test PHA, and get them back when you close the deployment.',
  ])
})

it('names the contracts, operators, controller and state of an upgrade', () => {
  const terms: DeploymentTerms = {
    ...runningTerms,
    targets: { ...runningTerms.targets, pay: [{ chain: LOCAL, contract: addressOfByte(9) }] },
    committee: { operators: someOperators(4) },
    chains: { [LOCAL]: { controller: addressOfByte(7) } },
    stateFrom: 0,
  }
  expect(describeAct({ action: 'upgrade', ...common, deployment: '0x', terms }, [localChain]).join(' ')).toMatch(
    /replace the running version.*call the contract 0x090909.*3 of these operators.*A, B, C and D.*0x070707.* can hand.*from empty/,
  )
})

it('says that a single operator decides alone', () => {
  const terms: DeploymentTerms = { ...runningTerms, committee: { operators: someOperators(1) } }
  expect(describeAct({ action: 'deploy', ...common, terms }, [localChain])).toContain('One operator, A, decides each result.')
})
