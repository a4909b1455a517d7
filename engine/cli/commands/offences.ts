import { mkdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { parseArgs } from 'node:util'
import type { NotReplayed } from '../../analysis/dry-run/verify/not-replayed'
import { examineEvidence } from '../../analysis/offences/judge-evidence'
import { describeStrike } from '../../analysis/offences/verify-offence'
import { loadBricksOf } from '../../host/start/load-catalogue'
import { compareEvidence } from '../../protocol/offences/compare-evidence'
import { equivocationFile, type OffenceFile, wrongWorkFile } from '../../protocol/offences/offence-file'
import type { Strike } from '../../protocol/offences/strike'
import { type Evidence, evidenceSchema } from '../../protocol/record/evidence'
import { labelIn, operatorsIn } from '../../protocol/record/evidence-members'
import { type Command, EXIT, UsageError } from '../command'
import { readPlain } from '../read-graph'
import { oneLine } from '../terminal/safe-console'

/** An offence that was found, with its proof if there is one. */
interface Finding {
  strike: Strike
  proof: OffenceFile | null
  evidence: Evidence
}

const OPERATORS_NOTE =
  'Operators have no simulated stake, so these findings slash nothing. The file cannot prove that an operator was late: the installation chooses which responses it includes.'

/** `phat offences`: finds workers’ offences in the evidence of runs. */
export const command: Command = {
  help: `phat offences EVIDENCE... [--proofs FOLDER] [--json]

Lists the workers that were late or wrong in a run, based on its evidence. Several files of
one run also reveal who signed conflicting values. --proofs writes a file for each
provable offence, which “phat verify” can check.
Only a worker that ran this release can be disproved. Signing twice is provable for any.
--json prints {ok, strikes: [{kind, level, run, worker, …}], files}, and notReplayed where it applies.

Exit 5: a file is signed, but was not replayed, so it was only searched for conflicting values.`,
  async run(args) {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: { proofs: { type: 'string' }, json: { type: 'boolean' } },
    })
    if (positionals.length === 0) throw new UsageError('Specify the evidence file.')
    const { findings, notReplayed } = await findIn(positionals)
    const files = values.proofs === undefined ? [] : await writeProofs(findings, values.proofs)
    const ok = notReplayed.length === 0
    if (values.json) console.log(JSON.stringify({ ok, strikes: findings.map(({ strike }) => strike), files, ...(!ok && { notReplayed }) }))
    else {
      for (const { strike, evidence } of findings)
        console.log(`L${strike.level}  ${describeStrike(strike, labelIn(evidence, strike.worker))}`)
      if (findings.some(({ evidence }) => operatorsIn(evidence))) console.log(OPERATORS_NOTE)
      for (const { file, message } of notReplayed) console.log(oneLine(`${file}: ${message}`))
      if (findings.length === 0 && ok) console.log('No worker misbehaved.')
      for (const file of files) console.log(file)
    }
    return ok ? EXIT.ok : EXIT.notReplayed
  },
}

async function findIn(files: readonly string[]) {
  const notReplayed: (NotReplayed & { file: string })[] = []
  const known: Evidence[] = []
  const findings = new Map<string, Finding>()
  for (const file of files) {
    const input = await readPlain(file)
    const { strikes, notReplayed: why } = await examineEvidence(input, loadBricksOf)
    if (why) notReplayed.push({ file, ...why })
    const evidence = evidenceSchema.parse(input)
    const add = (strike: Strike, proof: OffenceFile | null) =>
      findings.set(`${strike.run}/${strike.worker}/${strike.kind}`, { strike, proof, evidence })
    for (const strike of strikes) add(strike, strike.level === 3 ? wrongWorkFile(strike, evidence) : null)
    for (const { strike, statements } of known.flatMap((other) => compareEvidence(other, evidence)))
      add(strike, equivocationFile(...statements))
    known.push(evidence)
  }
  return { findings: [...findings.values()], notReplayed }
}

async function writeProofs(findings: readonly Finding[], folder: string): Promise<string[]> {
  const files: string[] = []
  await mkdir(folder, { recursive: true })
  for (const { strike, proof } of findings) {
    if (!proof) continue
    const file = path.join(folder, `${strike.run.slice(2, 10)}-${strike.worker.slice(2, 10)}-${strike.kind}.json`)
    await writeFile(file, JSON.stringify(proof))
    files.push(file)
  }
  return files
}
