import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { decideRows, readSource } from '#shared/reading/reader/lines.ts'
import { newBlockId } from '../../../editor/schema/ids.ts'
import { currentLanguage, type Language } from '../../../i18n/language.ts'
import { planYear } from '../../../lib/planYear.ts'
import { ASSOCIATION_TEMPLATES, isAssociationName } from './associations.ts'
import { english } from './en.ts'
import { simplifiedTemplates } from './zh-Hans.ts'
import { traditionalTemplates } from './zh-Hant.ts'
import type { TemplateName, TemplateTexts } from './types.ts'

const TEXTS: Record<Language, TemplateTexts> = {
  'zh-Hans': simplifiedTemplates,
  'zh-Hant': traditionalTemplates,
  en: english,
}

/** A template in the screen's language, read into blocks like any other text. */
export function readTemplate(name: TemplateName, today = new Date()): { front: Front; blocks: Block[] } {
  const year = planYear(today)
  const template = isAssociationName(name) ? ASSOCIATION_TEMPLATES[name].text : TEXTS[currentLanguage()][name]
  const text = template.replaceAll('{year}', String(year)).replaceAll('{next}', String(year + 1))
  const { front, blocks } = readSource(text, newBlockId, new Map(), decideRows)
  // A blank plan has a line to write on under its title.
  const line: Block = { id: newBlockId(), kind: 'paragraph', text: '' }
  return { front, blocks: name === 'blank' ? [...blocks, line] : blocks }
}
