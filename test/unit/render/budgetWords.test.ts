import { describe, expect, it } from 'vitest'
import { printedBudget } from '#shared/reading/render/budgetWords.ts'

describe('a printed budget', () => {
  it.each([
    ['=400*20', '8000元', '400元×20'],
    ['＝400＊20', '8000元', '400元×20'],
    ['100*32', '3200元', '100元×32'],
    ['20人 x 400', '8000元', '20人×400元'],
    ['100元×40人', '4000元', '100元×40人'],
    ['=200+30*10', '500元', '200元+30元×10'],
    ['200元*80人=16000元', '16000元', '200元×80人'],
    ['每人200元，共12000元', '12000元', '每人200元'],
    ['据实列支（合计3000元）', '3000元', '据实列支'],
    ['工会3000元，行政2000元', '5000元', '工会3000元，行政2000元'],
    ['3千元', '3000元', ''],
    ['三千元', '3000元', ''],
    ['12,500', '12500元', ''],
    ['3万元', '3万元', ''],
    ['3千多元', '3千多元', ''],
    ['不超过3千', '不超过3000元', ''],
    ['2000-3000', '2000—3000元', ''],
    ['每人200元', '每人200元', ''],
    ['300元（每人）', '300元（每人）', ''],
    ['50元/人/天*40人', '2000元/天', '50元/人/天×40人'],
    ['3千元（含税）', '3000元', '含税'],
    ['5000元，其中奖品2000元', '5000元', '其中奖品2000元'],
    ['4000元（100*40）', '4000元', '100元×40'],
    ['100*32（含税）', '3200元', '100元×32（含税）'],
    ['据实列支', '据实列支', ''],
    ['=SUM(A1:A9)', '=SUM(A1:A9)', ''],
    ['—', '', ''],
    ['', '', ''],
  ])('prints %s as %s, with the working "%s"', (words, sum, working) => {
    expect(printedBudget(words, 'zh-Hans')).toEqual({ sum, working })
  })

  it.each([
    ['=400*20', '£8,000', '£400×20'],
    ['450', '£450', ''],
    ['£5k', '£5,000', ''],
    ['$30', '$30', ''],
    ['up to £400', 'up to £400', ''],
    ['£5 a head', '£5 a head', ''],
    ['£1,200 for prizes', '£1,200', 'for prizes'],
    ['£5 a head (total £200)', '£200', '£5 a head'],
    ['to be agreed', 'to be agreed', ''],
  ])('prints %s in a plan in pounds as %s, with the working "%s"', (words, sum, working) => {
    expect(printedBudget(words, 'en', '£')).toEqual({ sum, working })
  })

  it('scales a bare figure by its column, and invents no currency for an English plan', () => {
    expect(printedBudget('0.2*3', 'zh-Hant', '萬元')).toEqual({ sum: '6000元', working: '2000元×3' })
    expect(printedBudget('40*2', 'en')).toEqual({ sum: '80', working: '40×2' })
  })
})
