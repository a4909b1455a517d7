import type { Finding } from '@/app/_schemas'

/** What one card shows: a cause, the other feeds or sources that have it too, and their symptoms. */
export interface FindingGroup {
  first: Finding
  others: Finding[]
  symptoms: Finding[]
}

/** Whether a finding is shown on the card that lists the open items. */
export const isOfOpenItems = ({ cause }: Finding): boolean => cause === 'open_items' || cause === 'safe_short_of_funds'

/** Two chains, or two keys, are repaired separately, so they do not share a card. Nor do holds that end in different ways. */
export function groupKeyOf(finding: Finding): string {
  const { cause, chain, fix, harm } = finding
  if (isOfOpenItems(finding)) return 'open_items'
  return [cause, chain, fix?.kind === 'replace_key' ? fix.secret : fix?.kind, cause === 'value_held' && harm.replace(/\d/g, '')].join()
}

/** Groups findings into cards, each at the rank of its most urgent finding. */
export function groupFindings(findings: readonly Finding[]): FindingGroup[] {
  const groups = new Map<string, FindingGroup>()
  for (const finding of findings) {
    const cause = (finding.isSymptom && findings.find(({ card, isSymptom }) => card === finding.card && !isSymptom)) || finding
    const group = groups.get(groupKeyOf(cause)) ?? { first: cause, others: [], symptoms: [] }
    groups.set(groupKeyOf(cause), group)
    if (finding !== group.first) group[finding === cause ? 'others' : 'symptoms'].push(finding)
  }
  return [...groups.values()]
}
