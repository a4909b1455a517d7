/** An installation serves nodes of its own release and of the previous one, which is this. */
export const OLDEST_NODE_RELEASE = '0.6.0'

/** The feature that a node reports while it runs in an enclave. It only catches mistakes: the proof is the node’s quote. */
export const IN_ENCLAVE_FEATURE = 'in-enclave'

const partsOf = (version: string) => /^(\d+)\.(\d+)\.(\d+)/.exec(version)?.slice(1).map(Number)

/**
 * Whether a node’s version is older than the installation’s. A version that is not a number counts as older.
 * @example isOlderVersion('0.9.0', '0.10.0') // => true
 */
export function isOlderVersion(node: string, installation: string): boolean {
  const [own, other] = [partsOf(node), partsOf(installation)]
  return !own || (own.map((part, at) => part - (other?.[at] ?? 0)).find((difference) => difference !== 0) ?? 0) < 0
}

/** Whether the installation serves a node that reports this version. */
export const isServedRelease = (program: string): boolean => !isOlderVersion(program, OLDEST_NODE_RELEASE)
