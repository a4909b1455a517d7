import { hashMessage } from 'viem'
import { expect, test } from 'vitest'
import { PERSONAL_SIGNATURES } from '../../../protocol/deploy/features'
import { actMessage } from '../../../protocol/deploy/message'
import { INSTANCE, keyAt, OPERATORS } from '../../member/fake-deps.fixture'
import { actOf, OWNER, signAct, taskOf, transferred, upgradeOf } from '../../member/task.fixture'
import { openStoredVersions } from '../../recovery/stored-versions.fixture'
import { resultOrCode } from '../../testing/stand-ins.fixture'
import { checkSignatureSupport, findSignatureFeatures } from './check-signature-support'

const { store, client, deploy } = await openStoredVersions()
const [named, drawn] = [taskOf('named'), taskOf('drawn')]
const [resume, upgrade] = [actOf(named, 'resume', 20), upgradeOf(named, 20)]
const NOT_READY = 'operators_not_ready'

const byKey = ({ act }) => signAct(act)
const byWallet = ({ act }) => ({ act, signature: keyAt(OWNER).sign(hashMessage(actMessage(act))) })

/** Stores a deployment with a history, and signs an act for it. */
async function setUp(sign, { act }, { nodes = 2, running = named.signedAct, keyChange, transfer } = {}) {
  const deployment = await deploy({ ...named, signedAct: running })
  await client.query('update deployment set key_changes = $2, transfer = $3, origin = $4 where id = $1', [
    deployment,
    keyChange && JSON.stringify([keyChange]),
    transfer,
    { instance: INSTANCE, nonce: 1 },
  ])
  const operator = async (address) => ({ about: { features: OPERATORS.indexOf(address) < nodes ? [PERSONAL_SIGNATURES.name] : [] } })
  const deps = { store: { ...store, operator } }
  return [deps, sign({ act: act.action === 'deploy' ? act : { ...act, deployment } })]
}

test.each([
  ['a wallet’s resume', byWallet, resume, {}, NOT_READY],
  ['a wallet’s resume, once a third node can', byWallet, resume, { nodes: 3 }, undefined],
  ['a wallet’s pause', byWallet, actOf(named, 'pause', 20), {}, undefined],
  ['a key’s resume', byKey, resume, {}, undefined],
  ['a wallet’s deployment', byWallet, named.signedAct, {}, NOT_READY],
  ['a wallet’s deployment on simulated workers', byWallet, drawn.signedAct, { nodes: 0 }, undefined],
  ['a key’s upgrade', byKey, upgrade, {}, undefined],
  ['a key’s upgrade of a wallet’s version', byKey, upgrade, { running: byWallet(drawn.signedAct) }, NOT_READY],
  ['a key’s upgrade after a wallet’s key change', byKey, upgrade, { keyChange: byWallet(upgradeOf(named, 2)) }, NOT_READY],
  ['a key’s upgrade after a wallet’s transfer', byKey, upgrade, { transfer: byWallet(transferred(named).newestAct) }, NOT_READY],
])('the refusal of %s, if two of four nodes can verify a wallet', async (_, sign, signed, given, code) => {
  expect(await resultOrCode(checkSignatureSupport(...(await setUp(sign, signed, given))))).toBe(code)
})

test.each([
  ['a wallet’s deployment', byWallet, named.signedAct, [PERSONAL_SIGNATURES]],
  ['a wallet’s deployment on simulated workers', byWallet, drawn.signedAct, []],
  ['a key’s upgrade', byKey, upgrade, []],
])('the features that the operators of %s need', async (_, sign, signed, features) => {
  expect(await findSignatureFeatures(...(await setUp(sign, signed)))).toEqual(features)
})
