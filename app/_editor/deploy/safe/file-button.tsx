import { Download } from 'lucide-react'
import { saveFile } from '@/app/_client/save-file'
import type { SafeFile } from '@/app/_schemas'
import { Button } from '@/app/_ui/controls/button'
import { safeTexts } from './texts'

/** Downloads a file for Safe’s Transaction Builder. */
export const SafeFileButton = ({ file: { kind, name, text } }: { file: SafeFile }) => (
  <Button size="sm" icon={<Download size={12} aria-hidden="true" />} onClick={() => saveFile(name, text)}>
    {safeTexts.files[kind]}
  </Button>
)
