import { harmOf, isSevere } from '../../protocol/deploy/harm'
import type { NamedChains, VersionConsequence, VersionWarning } from './consequence'
import { listVersionConsequences, type Signing } from './list-version-consequences'

/** Whether a warning already tells a consequence, perhaps under a code of its own. */
const tells = (warning: VersionWarning, { code, node }: VersionConsequence): boolean =>
  (warning.code === code && (node === undefined || warning.node === node)) ||
  (code === 'gateway_trusted' && warning.code === 'approvers_shared_secret')

/**
 * Adds a version’s consequences to a quote’s warnings, and marks each harmful warning with its `harm`. It adds nothing that they already
 * tell, so a client can apply it to a quote again.
 */
export function withConsequences<Warning extends VersionWarning>(
  warnings: readonly Warning[],
  signing: Signing,
  chains: NamedChains,
): (Warning | VersionWarning)[] {
  const consequences = listVersionConsequences(signing, chains)
  const marked = warnings.map((warning) => {
    const harm = consequences.find((one) => tells(warning, one))?.harm ?? harmOf(warning.code)
    return harm === 'other' ? warning : { ...warning, harm }
  })
  return [...marked, ...consequences.filter((one) => !warnings.some((warning) => tells(warning, one))).map(warningOf)]
}

const warningOf = ({ code, harm, result, cause, remedy = '', needsConfirmation, node, fix }: VersionConsequence): VersionWarning => ({
  code,
  message: cause ? `${result} ${cause}` : result,
  remedy,
  harm,
  ...((needsConfirmation || isSevere(harm)) && { needsConfirmation: true }),
  ...(node !== undefined && { node }),
  ...(fix?.kind === 'carry-state' && { renamed: fix.rename }),
})
