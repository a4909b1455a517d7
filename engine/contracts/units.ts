/**
 * The compilation units. With `viaIR`, a contract’s bytecode can depend on every other source in the same compiler run, so each released
 * unit has a fixed list of sources. Never edit such a list, a file on it, the compiler’s version or its settings: one changed byte gives
 * other addresses. New contracts go into a new unit.
 */
export interface CompilationUnit {
  name: string
  /** Paths relative to engine/contracts. */
  sources: readonly string[]
  /** Sources that are only imported: another unit provides their artefacts. */
  imports: readonly string[]
}

const inSrc = (...names: string[]) => names.map((name) => `src/${name}.sol`)

/**
 * The second generation’s unit. Its `Forwarder` must compile to the same bytes as the first generation’s, from which the engine derives
 * every forwarder’s address.
 */
export const SECOND_GENERATION: CompilationUnit = {
  name: 'second-generation',
  sources: inSrc('Anchor', 'Feed', 'Movable', 'Sets'),
  imports: inSrc('AggregatorV3Interface', 'Forwarder', 'Signatures', 'TypedData'),
}

/** The units whose contracts are deployed on users’ chains. */
export const RELEASED_UNITS: readonly CompilationUnit[] = [
  {
    name: 'first-generation',
    sources: inSrc(
      'AggregatorV3Interface',
      'FeedFactory',
      'Forwarder',
      'IPhatReceiver',
      'OracleAnchor',
      'PhatFeed',
      'SampleReceiver',
      'SampleToken',
      'Signatures',
      'SignerSets',
      'TypedData',
    ),
    imports: [],
  },
  SECOND_GENERATION,
  { name: 'pool', sources: inSrc('Pool'), imports: inSrc('TypedData') },
  { name: 'answers', sources: inSrc('Beacon', 'Callback', 'Randomness', 'Requests'), imports: inSrc('Movable') },
  { name: 'feed-group', sources: inSrc('FeedGroup'), imports: inSrc('AggregatorV3Interface', 'Feed', 'Movable') },
  { name: 'safe-calls', sources: inSrc('SafeCalls'), imports: [] },
]

/** Contracts that only tests deploy. */
export const TEST_UNITS: readonly CompilationUnit[] = [
  { name: 'receivers', sources: ['test/Receivers.sol', 'test/SampleFeed.sol'], imports: inSrc('AggregatorV3Interface', 'IPhatReceiver') },
  { name: 'consumers', sources: ['test/Consumers.sol'], imports: [] },
  { name: 'scripted-consumer', sources: ['test/ScriptedConsumer.sol'], imports: [] },
  { name: 'request-queue', sources: ['test/RequestQueue.sol'], imports: [] },
  { name: 'safe-calls-targets', sources: ['test/SafeCallsTargets.sol'], imports: [] },
]
