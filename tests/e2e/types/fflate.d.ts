// The build copies the library to `static/fflate.js`.
export * from "fflate";
