import { arrangeTexts } from './arrange'
import { canvasTexts } from './canvas'
import { commandTexts } from './commands'
import { customTexts } from './custom'
import { dryRunTexts } from './dry-run'
import { editTexts } from './edit'
import { emptyTexts } from './empty'
import { findTexts } from './find'
import { guideTexts } from './guide'
import { helpTexts } from './help'
import { inspectorTexts } from './inspector'
import { mobileTexts } from './mobile'
import { paletteTexts } from './palette'
import { panelTexts } from './panel'
import { partsTexts } from './parts'
import { saveTexts } from './save'
import { shareTexts } from './share'
import { topTexts } from './top'
import { versionsTexts } from './versions'
import { viewTexts } from './view'
import { workflowTexts } from './workflow'

/**
 * The editor's texts, one file per area. A no-break space precedes each unit. Everything here is downloaded with the page, so larger
 * lazy-loaded parts import their own file from this folder instead.
 */
export const editorTexts = {
  ...arrangeTexts,
  ...canvasTexts,
  ...commandTexts,
  ...customTexts,
  ...dryRunTexts,
  ...editTexts,
  ...emptyTexts,
  ...findTexts,
  ...guideTexts,
  ...helpTexts,
  ...inspectorTexts,
  ...mobileTexts,
  ...paletteTexts,
  ...panelTexts,
  ...partsTexts,
  ...saveTexts,
  ...shareTexts,
  ...topTexts,
  ...versionsTexts,
  ...viewTexts,
  ...workflowTexts,
} as const
