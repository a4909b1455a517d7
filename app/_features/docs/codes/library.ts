import type { CodeGroup } from './entry'

/** Errors of saving a custom brick or adding a template. */
export const libraryCodes: CodeGroup = {
  id: 'library',
  title: 'Library and gallery',
  text: 'These errors occur when you save a custom brick to the team’s library, or add a workflow to the templates.',
  codes: {
    not_a_brick_file: {
      title: 'Not a brick file',
      cause:
        'This file is an ordinary workflow, not a brick file. A brick file contains exactly one custom brick with its definition, and has no wires.',
      remedy: 'Open the workflow in the editor, select its bricks, and choose Save as brick.',
    },
    custom_brick_invalid: {
      title: 'Invalid custom brick',
      cause: 'The custom brick contains itself, is nested too deeply, expands to too many bricks, or refers to a brick that it lacks.',
      remedy: 'Correct what the message names, and save it again.',
    },
    custom_brick_conflict: {
      title: 'The library has this version or a newer one',
      cause: 'Someone saved the custom brick while you edited it, or your file or link holds an older version.',
      remedy:
        'Use the library’s version, or replace it by saving yours with a higher version number. To keep both, save yours as a new custom brick.',
    },
    custom_brick_shipped: {
      title: 'A shipped custom brick cannot be changed',
      cause: 'The id belongs to a custom brick that comes with Phat Bricks.',
      remedy: 'Unpack it in a workflow, and save the bricks as a new custom brick.',
    },
    custom_brick_unknown: {
      title: 'Custom brick not found',
      cause: 'The library has no custom brick with this id. Someone may have removed it.',
      remedy: 'Reload the list. Workflows that use the custom brick keep their copy of it.',
    },
    template_shipped: {
      title: 'A shipped template cannot be changed',
      cause: 'The slug (the template’s name in URLs) is that of a template that comes with the installation, which cannot be changed.',
      remedy: 'Add your workflow as a new template, without a slug.',
    },
    library_full: {
      title: 'The library or gallery is full',
      cause: 'An installation holds at most 200 custom bricks of 5 MB in total, and 200 added templates.',
      remedy: 'Remove the custom bricks or templates that you no longer need. Existing workflows are not affected.',
    },
  },
}
