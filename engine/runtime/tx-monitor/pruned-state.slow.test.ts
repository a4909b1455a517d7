import { zeroAddress } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import { FINALITY_LAG } from '../../adapters/evm/full-node.fixture'
import { deployGraph, feedGraph, openInstallation, pressRun } from '../testing/installation.fixture'
import { untilFinal } from '../testing/until-final.fixture'

test('a run becomes final on a node that has pruned the final block’s state', async () => {
  const installation = await openInstallation({}, { finalityLag: FINALITY_LAG })
  onTestFinished(installation.close)
  const { engine, settings, source } = installation
  const chain = engine.chains.get(settings.homeChain)
  await expect(chain?.call({ to: zeroAddress, data: '0x' }, await chain.final())).rejects.toThrow(
    'state not available: historical state 0x',
  )
  await engine.start()
  const deployment = await deployGraph(installation, feedGraph(source.origin), 4)
  expect((await untilFinal(installation, await pressRun(installation, deployment))).run.status).toBe('settled')
})
