/** Whether a cursor in the text opens a keyboard over it. */
export const hasScreenKeyboard = (): boolean => matchMedia('(pointer: coarse)').matches
