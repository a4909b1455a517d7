import { parseArgs } from 'node:util'
import * as z from 'zod'
import { Fault } from '../../bricks/kit'
import { refuseEvidence, verifyEvidence } from '../dry-run/verify-evidence'
import { isOffence } from '../network/offences/offence-file'
import { type OffenceVerdict, verifyOffence } from '../network/offences/verify-offence'
import { loadBricksOf } from '../start/load-catalogue'
import { type Command, EXIT, onlyFile } from './command'
import { readPlain } from './read-graph'
import { oneLine } from './safe-console'

/** `phat verify`: replays a run from its evidence, or checks a worker’s offence from its proof. */
export const command: Command = {
  help: `phat verify EVIDENCE [--json]

Replays a run from its evidence file, with no server and no network. Also takes
the file that proves an offence of a worker, and says whether it would be upheld.
Exit 0: everything follows and is signed. 1: the first difference is named.`,
  async run(args) {
    const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { json: { type: 'boolean' } } })
    const { ok, checks } = await verifyFile(onlyFile(positionals, 'evidence file'))
    if (values.json) console.log(JSON.stringify({ ok, checks }))
    else for (const check of checks) console.log(oneLine(`${check.ok ? 'ok  ' : 'DIFF'}  ${check.title}: ${check.detail}`))
    return ok ? EXIT.ok : EXIT.different
  },
}

/** What `runs/{id}/evidence` answers instead, as a download keeps it. */
const refusalSchema = z.object({
  type: z.templateLiteral([z.string(), '/docs/errors#', z.string()]),
  detail: z.string(),
  remedy: z.string(),
})

/** A file that cannot be read as JSON is no evidence; one that is not there is no answer at all. @throws {Fault} `no_file`. */
async function verifyFile(file: string): Promise<Pick<OffenceVerdict, 'ok' | 'checks'>> {
  let evidence: unknown
  try {
    evidence = await readPlain(file)
    const refusal = refusalSchema.safeParse(evidence)
    if (refusal.success) return refuseEvidence(`The server gave none: ${refusal.data.detail} ${refusal.data.remedy}`)
  } catch (error) {
    const fault = Fault.from(error)
    if (fault.code === 'no_file') throw error
    return refuseEvidence(`${fault.message} ${fault.remedy}`)
  }
  return isOffence(evidence) ? verifyOffence(evidence, loadBricksOf) : verifyEvidence(evidence, loadBricksOf)
}
