import type { NodeAbout } from '../../interfaces'

/** What a process runs on, by its own report. */
export type Runtime = Pick<NodeAbout, 'program' | 'runtime'>

/** A named party to a run. `about` is absent for a node that has never connected. */
export interface NamedRuntime {
  name: string
  about: Runtime | null | undefined
}

/** Anything but a version could pass for a statement about another node. */
export const versionText = (text: string): string => (/^[\w.+-]{1,40}$/.test(text) ? text : 'unknown')

/**
 * Lists the parties by a description of their runtime, so that equal ones share an entry.
 * @example listRuntimes(nodes, ({ program }) => program) // => '1.1.0 (Ada, Bob); 1.0.0 (Cy)'
 */
export function listRuntimes(parties: readonly NamedRuntime[], describe: (about: Runtime) => string = describeRuntime): string {
  const names = new Map<string, string[]>()
  for (const { name, about } of parties) {
    const text = about ? describe(about) : 'unknown'
    names.set(text, [...(names.get(text) ?? []), name])
  }
  return [...names].map(([text, list]) => `${text} (${list.join(', ')})`).join('; ')
}

const describeRuntime = ({ program, runtime }: Runtime): string =>
  `release ${versionText(program)}${runtime ? `, Node.js ${versionText(runtime.node)}, tzdata ${versionText(runtime.tzdata)}` : ''}`

/** Lists the runtimes of a run if they can explain its result: its workflow uses a time zone, or they differ. */
export function relevantRuntimes(parties: readonly NamedRuntime[], usesTimeZone: boolean): string | undefined {
  const distinct = new Set(parties.flatMap(({ about }) => (about ? describeRuntime(about) : [])))
  return usesTimeZone || distinct.size > 1 ? listRuntimes(parties) : undefined
}

/** Evidence has the runtimes as the last line of the run’s reason, because released verifiers refuse any new field. */
export const joinRuntimes = (reason: string, runtimes: string | undefined): string =>
  runtimes === undefined ? reason : `${reason}\nRuntimes: ${runtimes}`

/** The inverse of {@link joinRuntimes}. The length limit leaves room for the largest committee. */
export function splitRuntimes(text = ''): { reason: string; runtimes?: string } {
  const match = /\nRuntimes: ([ -~]{1,8000})$/.exec(text)
  return match?.[1] ? { reason: text.slice(0, match.index), runtimes: match[1] } : { reason: text }
}
