export const FOLDER = 'docs/use/images'
export const NAMES = ['plan', 'table', 'answer', 'lock', 'materials', 'progress'] as const
export const LANGUAGES = ['zh', 'en'] as const

export type Name = (typeof NAMES)[number]
export type Language = (typeof LANGUAGES)[number]

export const fileOf = (name: Name, language: Language): string =>
  language === 'zh' ? `${name}.png` : `${name}-${language}.png`
