import type { EditorState } from '../state/editor-state'

/** Up to this many bricks, a workflow is easy to survey, and a minimap would only cover some of them. */
const MAX_BRICKS_WITHOUT_MINIMAP = 20

/** Whether the minimap is shown: as the user chose, or else only for a big workflow. */
export const showsMinimap = ({ minimap, history }: Pick<EditorState, 'minimap' | 'history'>): boolean =>
  minimap ?? history.present.nodes.length > MAX_BRICKS_WITHOUT_MINIMAP
