import type { Client, ReplyOf } from '../../sdk/client'
import { oneLine } from './safe-console'

type Summary = Pick<ReplyOf<'getDeployment'>, 'id' | 'name' | 'health' | 'findings'>

/** Each deployment’s cards need a request that reads its chains, so a list prints only so many. */
export const MAX_LISTED_WITH_CARDS = 10

/** Returns the cards of a deployment’s page: each cause with its symptoms, and its link on the installation at `url`. */
export const cardsOf = ({ id, findings = [] }: Summary, url: string) =>
  findings
    .filter(({ isSymptom }) => !isSymptom)
    .map(({ cause, level, headline, harm, detail, remedy, fix, card, itemCause }) => ({
      cause,
      ...(itemCause && { itemCause }),
      level,
      headline,
      harm,
      detail,
      remedy,
      fix,
      symptoms: findings.filter((one) => one.isSymptom && one.card === card).map((one) => one.headline),
      url: `${url}/deployments/${id}#${card}`,
    }))

/** Returns a deployment’s cards as lines of text. A summary gives one line for each problem. */
export function describeFindings(deployment: Summary, url: string): string[] {
  const { name, health, findings } = deployment
  if (!findings) return problemsOf(health).map(({ message, cause }) => oneLine(`“${name}”: ${message} (${cause})`))
  return cardsOf(deployment, url).flatMap(({ cause, itemCause, level, headline, harm, detail, remedy, fix, symptoms, url: link }) => {
    const command = fix?.kind === 'replace_key' && fix.command
    const lines = [
      harm,
      itemCause && `Cause: ${itemCause}`,
      detail,
      ...symptoms.map((symptom) => `Symptom: ${symptom}`),
      remedy,
      command,
      link,
    ]
    return ['', `“${name}”: ${headline} (${level}, ${cause})`, ...lines.flatMap((line) => (line ? `  ${line}` : []))].map(oneLine)
  })
}

const problemsOf = ({ findings = [] }: Summary['health']) => findings

/** Prints what is wrong with listed deployments, the failing and late ones first. If cards cannot be loaded, the summary is printed. */
export async function printFindings({ client, url }: { client: Client; url: string }, deployments: readonly Summary[]): Promise<void> {
  const affected = deployments.filter(({ health }) => problemsOf(health).length > 0)
  affected.sort((a, b) => Number(!a.health.problem) - Number(!b.health.problem))
  const load = (summary: Summary) => client.getDeployment({ params: { id: summary.id } }).catch(() => summary)
  const loaded = await Promise.all(affected.map((one, index) => (index < MAX_LISTED_WITH_CARDS ? load(one) : one)))
  for (const line of loaded.flatMap((one) => describeFindings(one, url))) console.log(line)
  if (loaded.some(({ findings }) => !findings)) console.log('For remedies, run: phat deployments show ID')
}
