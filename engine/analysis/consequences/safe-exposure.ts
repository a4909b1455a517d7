import type { DeploymentTerms } from '../../protocol/deploy/act'
import { operatorsOf } from '../../protocol/deploy/terms'
import { describeExposure, EXPERIMENTAL_MODULE } from '../../protocol/settle/safe-grant/exposure'
import { listAccounts } from '../../protocol/settle/safe-grant/jobs'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { chainNameOf, type NamedChains } from './consequence'
import { catalogue } from './version'

/** Says, for each job of a version, what a dishonest quorum could take from its Safe. It needs nothing but the signed version. */
export const listSafeExposure = ({ content, terms }: { content: BundleContent; terms: DeploymentTerms }, chains: NamedChains) =>
  listAccounts(content, catalogue).map((account) => ({
    result: `A dishonest quorum could use the job “${account.jobName}” of the Safe ${account.safe} on ${chainNameOf(account.chain, chains)}.`,
    cause: [
      ...describeExposure(account, !operatorsOf(terms)),
      EXPERIMENTAL_MODULE,
      'It should be a dedicated Safe with a small balance.',
    ].join(' '),
  }))
