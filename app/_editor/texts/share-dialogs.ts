import { shareTexts } from './share'

/** The dialog that shares a workflow. */
export const shareDialogTexts = {
  ...shareTexts.share,
  title: 'Share this workflow',
  text: 'Who opens the link sees a copy of the graph as it is now. Secrets, pinned values, runs and deployments are never in it, nor in the file.',
  link: 'Link',
  access: 'People and read-only links',
  copyLink: 'Copy the link',
  short: 'The graph is in the link itself; no server keeps it.',
  stored: 'The graph is too long for a link, so this installation keeps it under its content id.',
  making: 'Making a link',
  failed: 'No link could be made',
  openKey: 'A key stands in this workflow in clear text: whoever gets the link or the file can read it.',
} as const

/** The dialog that imports a workflow. */
export const importDialogTexts = {
  ...shareTexts.import,
  title: 'Import a workflow',
  text: 'Paste a graph or a share link, or choose a file. It opens as a copy; yours stays until you replace it. Jobs of Chainlink, Switchboard, n8n and Node-RED are converted.',
  paste: 'Graph or link',
  placeholder: 'https://…/s#v1.…  or  {"format":"phat.graph/1",…}',
  file: 'Choose a file',
  replace: 'Replace this workflow',
  convert: 'Convert this job',
  add: 'Add to this workflow',
  nothing: 'This is neither a graph nor a share link.',
  done: 'Imported',
  lossy: 'Imported, but not all of it',
  drop: 'Drop to import',
} as const
