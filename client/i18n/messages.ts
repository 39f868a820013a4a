import { currentLanguage, type Language, useLanguage } from './language.ts'

type Widened<T> = {
  [K in keyof T]: T[K] extends string
    ? string
    : T[K] extends (...args: infer A) => string
      ? (...args: A) => string
      : Widened<T[K]>
}

type Overrides<T> = {
  [K in keyof T]?: T[K] extends string | ((...args: never[]) => string) ? T[K] : Overrides<T[K]>
}

/** One area's strings in all three languages. Each is a string, or a function of what varies. */
export type Messages<T> = Record<Language, T>

/**
 * Declares an area's strings, beside its feature. Simplified Chinese sets the keys, and English must have them all.
 * The build generates Traditional Chinese (server/build/traditional.ts): list only the entries that it gets wrong.
 */
export const messages = <const T>(all: {
  'zh-Hans': T
  'zh-Hant'?: NoInfer<Overrides<Widened<T>>>
  en: NoInfer<Widened<T>>
}): Messages<Widened<T>> => all as Messages<Widened<T>>

/** The area's strings in the current language; re-renders on a switch. */
export const useMessages = <T>(area: Messages<T>): T => area[useLanguage()]

/** The same outside React (node views, dialogs of the browser). */
export const messagesNow = <T>(area: Messages<T>): T => area[currentLanguage()]
