/** What a chain’s folder may hold. */
export const CHAIN_FILES: string[]

/** The files of a chain, with every block that it has made by now but `unwritten` ones, which wait for room on the disk; null if it does not answer. */
export function copyChain(
  dir: string,
  url: string | undefined,
): Promise<{ unwritten: number | null; files: { name: string; bytes: Buffer }[] }>
