import type { Editor, EditorEvents } from '@tiptap/core'
import { useEffect, useEffectEvent } from 'react'

/** Listens to the editor while the component is mounted. */
export function useEditorEvent<Name extends keyof EditorEvents>(
  editor: Editor,
  name: Name,
  listener: (event: EditorEvents[Name]) => void,
): void {
  const onEvent = useEffectEvent(listener)
  useEffect(() => {
    const own = (...[event]: unknown[]): void => onEvent(event as EditorEvents[Name])
    editor.on(name, own)
    return () => void editor.off(name, own)
  }, [editor, name])
}
