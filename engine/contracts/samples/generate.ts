import { compileStandardJson, standardJsonOf } from '../compile'
import type { CompilationUnit } from '../units'

const CONSUMERS = ['AnyApiConsumer', 'CreReceiver', 'FunctionsConsumer', 'Operator', 'Upkeep', 'VrfConsumer']

/** Saved workflows contain the samples’ addresses, which follow from this unit’s bytecode. Like a released unit, it must not change. */
const SAMPLES: CompilationUnit = {
  name: 'samples',
  sources: [...CONSUMERS, 'Consumers'].map((name) => `samples/Sample${name}.sol`),
  imports: ['samples/Cbor.sol', 'samples/SampleRequester.sol'],
}

/** Saved workflows contain these addresses too, so this unit must not change either. */
const DEMO_MARKET: CompilationUnit = { name: 'demo-market', sources: ['samples/DemoMarket.sol'], imports: [] }

/** Saved workflows and the manual contain this contract’s address, so this unit must not change either. */
const PAYOUT: CompilationUnit = { name: 'sample-payout', sources: ['samples/SamplePayout.sol'], imports: [] }

/** Returns the generated files of the sample consumers, by path relative to engine/contracts. */
export function generateSampleFiles(header: string): [string, string][] {
  const artifacts = [SAMPLES, DEMO_MARKET, PAYOUT].flatMap((unit) => compileStandardJson(standardJsonOf(unit)))
  const artifactOf = (name: string) => {
    const artifact = artifacts.find(({ contract }) => contract === name)
    if (!artifact) throw new Error(`The samples’ units have no contract ${name}.`)
    return artifact
  }
  const abiConst = (name: string) =>
    `\n/** The ABI of Sample${name}. */\nexport const sample${name}Abi = ${JSON.stringify(artifactOf(`Sample${name}`).abi)} as const\n`
  const bytecodeConst = `\n/** Creates all sample consumers. */\nexport const sampleConsumersBytecode = '${artifactOf('SampleConsumers').bytecode}' as const\n`
  const demoConst = `\n/** Creates the demo token, its pools and the demo vault. */\nexport const demoMarketBytecode = '${artifactOf('DemoMarket').bytecode}' as const\n`
  const payoutConst = `\n/** Creates the sample payout. */\nexport const samplePayoutBytecode = '${artifactOf('SamplePayout').bytecode}' as const\n`
  return [
    ['samples/abi.gen.ts', header + [...CONSUMERS, 'Payout'].map(abiConst).join('')],
    ['samples/bytecode.gen.ts', header + bytecodeConst + demoConst + payoutConst],
  ]
}

/** The test Safe and its token get their code at fixed addresses, so this unit may change. */
const TEST_SAFE: CompilationUnit = { name: 'test-safe', sources: ['samples/TestSafe.sol'], imports: [] }

/** Returns the generated file of the test Safe and its token, with its path relative to engine/contracts. */
export function generateTestSafeFile(header: string): [string, string] {
  const consts = compileStandardJson(standardJsonOf(TEST_SAFE)).map(
    ({ contract, deployedBytecode }) =>
      `\n/** The runtime code of ${contract}. */\nexport const t${contract.slice(1)}Code = '${deployedBytecode}' as const\n`,
  )
  return ['samples/stand-in-safe.gen.ts', header + consts.join('')]
}
