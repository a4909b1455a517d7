import { shareTexts } from './share'

/** The dialog that shares a workflow. */
export const shareDialogTexts = {
  ...shareTexts.share,
  title: 'Share this workflow',
  text: 'The link and the file give a copy of the workflow as it is now. They never include secrets, pinned values, runs or deployments.',
  link: 'Link',
  access: 'People and read-only links',
  copyLink: 'Copy the link',
  making: 'Creating link',
  failed: 'Could not create a link',
  openKey: 'This workflow contains a key in plain text. Anyone with the link or the file can read it.',
} as const

/** The dialog that imports a workflow. */
export const importDialogTexts = {
  ...shareTexts.import,
  title: 'Import a workflow',
  text: 'Paste a share link, a template’s link or the JSON of a workflow or a custom brick, or choose a file. It opens as a copy, and your workflow is unchanged unless you replace it. Chainlink, Switchboard, n8n and Node-RED jobs are converted.',
  paste: 'Workflow JSON or link',
  placeholder: 'https://…/s#v4.…  or  {"format":"phat.graph/4",…}',
  file: 'Choose a file',
  replace: 'Replace this workflow',
  previewBrick: 'Preview this brick',
  convert: 'Convert this job',
  add: 'Add to this workflow',
  nothing: 'This is not a workflow file or a share link.',
  done: 'Imported',
  lossy: 'Partly imported',
  drop: 'Drop to import',
} as const
