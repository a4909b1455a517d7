import type { CodeGroup } from './entry'

/** Errors of archiving bundles and evidence. */
export const publishingCodes: CodeGroup = {
  id: 'publishing',
  title: 'Archive',
  text: 'An owner can archive bundles and evidence publicly on IPFS, Filecoin or Arweave. A failed upload has the same codes as the Storage write brick.',
  codes: {
    publishing_store_missing: {
      title: 'No store for the archive',
      cause: 'The deployment’s owner has not set up a storage service for the archive, or has removed it.',
      remedy: 'Sign in as the owner, and add a store under Settings → Archive.',
    },
    publishing_store_invalid: {
      title: 'A setting of the store is not valid',
      cause:
        'A setting of the storage service is empty, or a key is too short. The error also occurs if a URL contains credentials, a query or a placeholder.',
      remedy: 'Correct the setting that the message names.',
    },
    publication_too_large: {
      title: 'The evidence is too large to archive',
      cause: 'This run’s evidence exceeds the size limit. Evidence contains every response that each worker received.',
      remedy: 'Download the evidence instead. For later runs, request smaller responses or use a smaller committee.',
    },
    publication_backlog: {
      title: 'Too many queued uploads',
      cause: 'The deployment has reached the limit of uploads that are waiting or have failed.',
      remedy: 'Fix the error that the deployment’s page shows, then choose Try again or Discard there.',
    },
    publication_interrupted: {
      title: 'The engine could not complete an upload',
      cause: 'While it was uploading, the engine stopped, lost its database connection, or had an internal error.',
      remedy: 'The upload is retried automatically. If the error persists, check the engine’s log.',
    },
  },
}
