//! An `html!` with Yew's syntax and results, which compiles to much less code.
//!
//! Yew's macro builds every element inline, at about 300 bytes of wasm each. This one writes the markup's structure
//! into one template string, and generates only a call for each expression. The app's `platform::markup` module
//! documents the template's format and builds the virtual DOM from it.
//!
//! Whatever is not a plain element goes to Yew's macro unchanged: components, form fields, listeners and refs. So does
//! markup that `parse` does not understand, which is how mistakes get Yew's error messages.

mod expand;
mod parse;

use proc_macro::TokenStream;

/// Builds a `yew::Html`. See `yew::html!` for the syntax.
#[proc_macro]
pub fn html(input: TokenStream) -> TokenStream {
    let input = proc_macro2::TokenStream::from(input);
    match parse::children(input.clone()).as_deref() {
        Some([root @ parse::Node::Element(_)]) => expand::root(root).into(),
        _ => quote::quote!(::yew::html! { #input }).into(),
    }
}
