import { count } from './versions'

/** The offer of a custom brick’s newer version, and the dialog that shows what it changes. */
export const customUpdateTexts = {
  available: (name: string, version: number) => `Version ${version} of “${name}” is available.`,
  review: 'Review update',
  reviewOf: (name: string) => `Review update of ${name}`,
  title: (name: string) => `Update “${name}”`,
  summary: (from: number, to: number, copies: number) =>
    `From version ${from} to version ${to}, for ${count(copies, 'copy', 'copies')} in this workflow.`,
  replaces: (name: string, copies: number) => `“${name}” replaces it in ${count(copies, 'place')} in this workflow.`,
  from: 'Compare with',
  version: (version: number) => `Version ${version}`,
  deployments: 'Deployments do not change until you upgrade them.',
  confirm: 'Update',
  later: 'Not now',
  updated: (name: string, version: number) => `“${name}” updated to version ${version}`,
  undoHint: 'Undo reverts this.',
  upToDate: 'This workflow already uses the newest version.',
  loading: 'Loading the custom brick',
  failed: 'The custom brick did not load',
  reach: {
    title: 'New access',
    hosts: 'Hosts',
    reads: 'Reads from',
    writes: 'Writes to',
    unnamed: 'one that is not chosen yet',
    sentTo: (secret: string, hosts: readonly string[]) => `${secret} (sent to ${hosts.join(', ')})`,
    secrets: 'Secrets',
    unknown: 'Some bricks inside have incomplete settings, so this list may be incomplete.',
  },
  lost: {
    title: 'The new version lacks what this workflow uses',
    text: 'Check these after updating. Wires and settings are kept, and appear under Problems until you remove them.',
    input: (brick: string, port: string) => `${brick}: the input “${port}”`,
    output: (brick: string, port: string) => `${brick}: the output “${port}”`,
    value: (brick: string, label: string) => `${brick}: the setting “${label}”`,
    misfit: (brick: string, reason: string) => `${brick}: ${reason}`,
    targets: (brick: string, inner: string) => `${brick}: the targets of ${inner}`,
  },
  input: (label: string) => `Input “${label}”`,
  output: (label: string) => `Output “${label}”`,
  details: 'Icon or help',
} as const
