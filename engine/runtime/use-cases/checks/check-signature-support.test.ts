import { expect, test, vi } from 'vitest'
import { PERSONAL_SIGNATURES } from '../../../protocol/deploy/features'
import * as messages from '../../../protocol/deploy/message'
import * as signatures from '../../../protocol/deploy/signature'
import * as bytes from '../../../protocol/deploy/verify-act'
import * as load from '../../runs/load'
import { addressOf, nodesWith, OPERATOR_TERMS, resultOrCode, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { checkSignatureSupport, findSignatureFeatures } from './check-signature-support'

const actOf = (signature, action, terms) => ({ signature, act: { action, owner: addressOf(9), ...(terms && { terms }) } })
const [upgrade, NOT_READY] = [actOf('key', 'upgrade', OPERATOR_TERMS), 'operators_not_ready']

function setUp({ nodes = 2, running = actOf('key', 'deploy', OPERATOR_TERMS), record = {} }) {
  vi.spyOn(messages, 'actMessage').mockReturnValue('')
  vi.spyOn(bytes, 'actBytes').mockReturnValue(new Uint8Array())
  vi.spyOn(signatures, 'isLedgerSignature').mockReturnValue(false)
  vi.spyOn(signatures, 'isPersonalSignature').mockImplementation((_text, signature) => signature === 'wallet')
  vi.spyOn(load, 'loadVersion').mockResolvedValue({ version: { signedAct: running } })
  return { store: { ...nodesWith(PERSONAL_SIGNATURES, nodes), deployment: async () => record } }
}

test.each([
  ['a wallet’s resume', actOf('wallet', 'resume'), {}, NOT_READY],
  ['a wallet’s resume, once a third node can', actOf('wallet', 'resume'), { nodes: 3 }, undefined],
  ['a wallet’s pause', actOf('wallet', 'pause'), {}, undefined],
  ['a key’s resume', actOf('key', 'resume'), {}, undefined],
  ['a wallet’s deployment', actOf('wallet', 'deploy', OPERATOR_TERMS), {}, NOT_READY],
  ['a wallet’s deployment on simulated workers', actOf('wallet', 'deploy', SIMULATED_TERMS), { nodes: 0 }, undefined],
  ['a key’s upgrade', upgrade, {}, undefined],
  ['a key’s upgrade of a wallet’s version', upgrade, { running: actOf('wallet', 'deploy', SIMULATED_TERMS) }, NOT_READY],
  ['a key’s upgrade after a wallet’s key change', upgrade, { record: { keyChanges: [actOf('wallet', 'upgrade')] } }, NOT_READY],
  ['a key’s upgrade after a wallet’s transfer', upgrade, { record: { transfer: actOf('wallet', 'transfer') } }, NOT_READY],
])('the refusal of %s, if two of four nodes can verify a wallet', async (_, signed, given, code) => {
  expect(await resultOrCode(checkSignatureSupport(setUp(given), signed))).toBe(code)
})

test('only the operators of a wallet’s act need the feature', async () => {
  const acts = [actOf('wallet', 'deploy', OPERATOR_TERMS), actOf('wallet', 'deploy', SIMULATED_TERMS), upgrade]
  const deps = setUp({})
  const features = []
  for (const signed of acts) features.push(await findSignatureFeatures(deps, signed))
  expect(features).toEqual([[PERSONAL_SIGNATURES], [], []])
})
