import type { Seal } from './act'

/** Returns the lines that sealed secrets add to version 3 of the signed text. Members rebuild them, so they must never change. */
export const sealLines = (sealed: readonly Seal[] = []): string[] =>
  sealed.flatMap(({ name, hosts, hash }) => [
    `Secret sealed to the operators: ${name}`,
    ...hosts.map((host) => `Sent to: ${host}`),
    'Hash of its ciphertexts:',
    hash.slice(0, 34),
    hash.slice(34),
  ])
