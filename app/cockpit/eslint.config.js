import js from '@eslint/js';

const MARKUP_SINKS = ['innerHTML', 'outerHTML', 'insertAdjacentHTML'];

export default [
  js.configs.recommended,
  {
    rules: {
      // TypeScript checks this, and knows the browser's globals.
      'no-undef': 'off',
      curly: 'error',
      eqeqeq: 'error',
      'no-eval': 'error',
      'no-shadow': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-restricted-properties': ['error', ...MARKUP_SINKS.map(property => ({ property, message: 'Names and messages must stay text.' }))],
    },
  },
];
