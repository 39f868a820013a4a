import type { Editor } from '@tiptap/core'

/** The format bar's tools that a phone offers elsewhere, because it shows no bar. */
export type RequestedTool = 'find' | 'fullWidth'

export const toolEvent = (tool: RequestedTool): string => `gongni-tool-${tool}`

export function requestTool(editor: Editor, tool: RequestedTool): void {
  editor.view.dom.dispatchEvent(new Event(toolEvent(tool), { bubbles: true }))
}
