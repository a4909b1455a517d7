import { loadCode, showLoadError } from '../../_ui/load-code'
import type { EditorStore } from '../state/store'
import type { FieldDrop, ResponseField } from './response-field'

/** Makes a field a value on the canvas. The code for that includes the CSV and XML parsers, so it loads on demand. */
export function takeField(store: EditorStore, field: ResponseField, drop?: FieldDrop): void {
  loadCode(() => import('./make-value')).then(
    ({ makeValue }) => makeValue(store, field, drop),
    () => showLoadError(() => takeField(store, field, drop)),
  )
}
