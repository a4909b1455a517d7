import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { EXIT } from '../../../engine/cli/command'
import { main } from '../../../engine/cli/main'
import { parseGraph } from '../../../engine/core'
import { featuresOfTerms } from '../../../engine/protocol/deploy/features'
// This module hashes a domain when it loads, which must not count for the file that first needs it.
import '../../../engine/protocol/polkadot/accounts'
import { recordingsIn } from '../release-list.mjs'
import { computeDigests } from './digests'
import { FORMAT_NAME } from './source-formats'
import { loadStoredFormats } from './stored-formats'

/** The command that reads each kind of file, by the first word of the file’s name. */
const COMMANDS: Readonly<Record<string, string>> = { evidence: 'verify', offence: 'verify', proposal: 'approve' }

const headSchema = z.object({ format: z.string(), features: z.array(z.string()).default([]) })

/**
 * Reads a file with the command line, and returns its format and features, and the domains that the command hashed. A file does not name
 * those domains, so they are taken from the texts that are encoded for hashing.
 * @throws with the command’s output, if it rejects the file
 */
async function openWithCommand(command: string, file: string): Promise<string[]> {
  const json = JSON.parse(readFileSync(file, 'utf8'))
  const { format, features } = headSchema.parse(json)
  const implied = featuresOfTerms(json.deployment?.signedAct?.act.terms ?? {}).map(({ name }) => name)
  const found = [format, ...[...features, ...implied].map((name) => `feature:${name}`)]
  const output: unknown[] = []
  const [{ encode, encodeInto }, { log, error }] = [TextEncoder.prototype, console]
  const observed = (method: typeof encode | typeof encodeInto) =>
    function (this: TextEncoder, ...args: unknown[]) {
      found.push(...(String(args[0]).match(FORMAT_NAME) ?? []))
      return Reflect.apply(method, this, args)
    }
  const print = (line: unknown) => output.push(line)
  Object.assign(TextEncoder.prototype, { encode: observed(encode), encodeInto: observed(encodeInto) })
  Object.assign(console, { log: print, error: print })
  try {
    const exit = await main([command, file])
    if (exit !== EXIT.ok && exit !== EXIT.notReplayed) throw new Error(`“phat ${command}” rejects ${file}:\n${output.join('\n')}`)
    return found
  } finally {
    Object.assign(TextEncoder.prototype, { encode, encodeInto })
    Object.assign(console, { log, error })
  }
}

/** Parses one graph of each format. `e2e/released/graphs.fixture.ts` compiles all released ones. */
function openGraphs(file: string): string[] {
  const graphs = Object.values(JSON.parse(readFileSync(file, 'utf8')))
  const byFormat = new Map(graphs.map((graph) => [headSchema.parse(graph).format, graph]))
  return [...byFormat].filter(([, graph]) => parseGraph(graph).ok).map(([format]) => format)
}

function openDigests(file: string): string[] {
  const current = computeDigests()
  return Object.entries(JSON.parse(readFileSync(file, 'utf8'))).map(([domain, recorded]) => {
    if (current[domain] === recorded) return domain
    throw new Error(`${domain} has changed: it gives ${current[domain]}, but ${file} has ${recorded}. Add a new version of it instead.`)
  })
}

/** Opens the fixtures of releases with the current code, and returns the formats that they hold. @throws if a file is rejected */
export async function openFixtures(releaseFolders: readonly string[]): Promise<string[]> {
  const found: string[][] = []
  for (const folder of releaseFolders.flatMap(recordingsIn)) {
    found.push(...Object.values(loadStoredFormats(folder)))
    for (const name of readdirSync(folder)) {
      const command = COMMANDS[name.replace(/[-.].*/, '')]
      if (command) found.push(await openWithCommand(command, path.join(folder, name)))
      if (name === 'digests.json') found.push(openDigests(path.join(folder, name)))
      if (name === 'graphs.json') found.push(openGraphs(path.join(folder, name)))
    }
  }
  return [...new Set(found.flat())]
}
