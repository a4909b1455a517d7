import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { catalogueOf } from '../../../workflow/compile/catalogue'
import { verifyEvidence } from '../verify-evidence'
import domainAndDots from './host-evidence/domain-and-dots-on-node-20.json'
import onNode20 from './host-evidence/made-on-node-20.json'
import onNode26 from './host-evidence/made-on-node-26.json'

test.each([
  ['made-on-node-20', onNode20],
  ['made-on-node-26', onNode26],
  ['domain-and-dots-on-node-20', domainAndDots],
])('the evidence %s, whose result depended on its version of Node.js, does not fail', async (_, evidence) => {
  const { checks, notReplayed } = await verifyEvidence(evidence, catalogueOf(bricks))
  expect(checks.filter(({ ok }) => !ok).map(({ detail }) => detail)).toEqual(notReplayed ? [notReplayed.message] : [])
})
